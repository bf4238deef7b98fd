package org.nonos.mesh.apps.releases.follow;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.rollout.RolloutCodec;
import org.nonos.mesh.rollout.RolloutState;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.rollout.writer.FollowSpec;

/**
 * All that a node stores of one follow.
 *
 * @param declared whether the follow comes from the node's settings
 */
record FollowRow(FollowSpec spec, boolean declared, RolloutState state) {
    static final RowFormat<FollowRow> FORMAT = new RowFormat<>(FollowRow::write, FollowRow::read);

    static Bytes32 key(LabelName name) {
        return keyOf(name.text());
    }

    static Bytes32 keyOf(String followId) {
        return Hashes.domain("follow", followId.getBytes(UTF_8));
    }

    /** Returns the row with other options. What was only seeded has not been probed, so a change of the action leaves nothing running. */
    FollowRow under(FollowSpec next, boolean isDeclared, long nowMillis) {
        return new FollowRow(
                next, isDeclared, next.action().equals(spec.action()) ? state : state.uninstalled(nowMillis));
    }

    /** An empty text at the start marks this form of the row. */
    private void write(ByteWriter out) {
        RolloutCodec.writeText("", out);
        RolloutCodec.writeText(String.join(" ", spec.secretWords()), out);
        out.u8(declared ? 1 : 0);
        RolloutCodec.write(state, out);
    }

    private static FollowRow read(ByteReader in) {
        RolloutCodec.readText(in);
        return new FollowRow(
                FollowSyntax.entry(List.of(RolloutCodec.readText(in).split(" "))), in.flag(), RolloutCodec.read(in));
    }
}
