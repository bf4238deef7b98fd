package org.nonos.mesh.apps.releases.follow;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.RolloutCodec;
import org.nonos.mesh.rollout.writer.FollowSpec;

/** Hands the requirement of a follow on to the next follow of that name, so that a forgotten option does not weaken the server. */
record EarlierRequirements(RowTable<List<String>> rows) {
    static final RowFormat<List<String>> FORMAT = new RowFormat<>(
            (names, out) -> RolloutCodec.writeText(String.join(" ", names), out),
            in -> List.of(RolloutCodec.readText(in).split(" ")));

    /** Stores the requirement of a follow that ends. */
    void keep(FollowSpec spec) {
        Bytes32 key = FollowRow.key(spec.name());
        if (spec.terms().required().isEmpty()) {
            rows.remove(key);
        } else {
            rows.put(key, spec.terms().required());
        }
    }

    /**
     * Gives an entry of the settings that has no requirement the one of a follow which a command has made, or which has ended.
     *
     * @param commanded is the command's follow that the entry takes over
     */
    FollowSpec inheritForEntry(FollowSpec entry, Optional<FollowSpec> commanded) {
        Bytes32 key = FollowRow.key(entry.name());
        if (entry.terms().required().isEmpty()) {
            commanded.ifPresent(this::keep);
        } else {
            rows.remove(key);
        }
        return rows.get(key).map(entry::requiring).orElse(entry);
    }

    /** Gives a command's options that have no requirement the one of the running follow, or else of the follow that has ended. */
    FollowSpec inheritForCommand(FollowSpec asked, Optional<FollowSpec> running, boolean dropRequirement) {
        return running.map(it -> it.terms().required())
                .or(() -> rows.get(FollowRow.key(asked.name())))
                .filter(_ -> !dropRequirement && asked.terms().required().isEmpty())
                .map(asked::requiring)
                .orElse(asked);
    }
}
