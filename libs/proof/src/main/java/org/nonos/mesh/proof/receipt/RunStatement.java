package org.nonos.mesh.proof.receipt;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.proof.RealmTag;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Is the line with which the evidence of a {@link HostRun} must begin. The evidence's proof is about its content, and this line determines
 * all that the receipt says, so the proof fits no receipt of another mesh, node, capsule or cycle.
 */
public record RunStatement(RealmTag realm, NodeId prover, Bytes32 capsule, long cycle) {

    /** No statement is longer. */
    public static final int MAX_BYTES = 256;

    /** Returns the line in ASCII, with its line feed. */
    public String text() {
        return beginning(realm, prover, capsule) + cycle + "\n";
    }

    private static String beginning(RealmTag realm, NodeId prover, Bytes32 capsule) {
        return "nonos-mesh-v1/host-run " + HexFormat.of().formatHex(realm.toArray()) + " "
                + prover.key().hex() + " " + capsule.hex() + " ";
    }

    /** Returns the statement with which this content begins, if it is one of this prover about this capsule. */
    public static Optional<RunStatement> leading(byte[] content, RealmTag realm, NodeId prover, Bytes32 capsule) {
        Matcher line = Pattern.compile(Pattern.quote(beginning(realm, prover, capsule)) + "(0|[1-9][0-9]{0,17})\n")
                .matcher(new String(content, 0, Math.min(content.length, MAX_BYTES), US_ASCII));
        return line.lookingAt()
                ? Optional.of(new RunStatement(realm, prover, capsule, Long.parseLong(line.group(1))))
                : Optional.empty();
    }
}
