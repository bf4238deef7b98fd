package org.nonos.mesh.gateway.follow;

import java.util.Optional;
import java.util.function.Supplier;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneVersion;

/** Where follows read their labels. Calls block, and fail with a {@link ZoneFailure}. */
public interface LabelSource {

    /**
     * The result of one lookup.
     *
     * @param capsule is empty if the zone lacks the label, or if the label names something else
     * @param confirmed whether another node showed this head
     * @param news waits at one node, and returns whether that has a later version, or nothing if it does not wait
     */
    record Sighting(
            Bytes32 zone,
            ZoneVersion version,
            long expiresAtMillis,
            Optional<Bytes32> capsule,
            boolean confirmed,
            Supplier<Optional<Boolean>> news) {}

    /** @param recheck whether one node's word that nothing has changed is enough */
    Sighting lookUp(FollowSpec spec, boolean recheck);
}
