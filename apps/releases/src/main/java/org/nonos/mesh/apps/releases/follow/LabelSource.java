package org.nonos.mesh.apps.releases.follow;

import java.util.Optional;
import java.util.function.Supplier;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.Sighting;
import org.nonos.mesh.rollout.signal.ZoneSignals;
import org.nonos.mesh.rollout.writer.FollowSpec;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneLink;

/** Where follows read their labels. Calls block, and fail with a {@link ZoneFailure}. */
public interface LabelSource {
    /**
     * @param news waits at one node, and returns whether that has a later version, or nothing if it does not wait
     * @param heldBack says why routing has let the lookup ask no other node
     */
    record Lookup(Sighting sighting, Supplier<Optional<Boolean>> news, Optional<String> heldBack) {
        public Lookup(Sighting sighting, Supplier<Optional<Boolean>> news) {
            this(sighting, news, Optional.empty());
        }
    }

    /** @param recheck whether one node's word that nothing has changed is enough */
    Lookup lookUp(FollowSpec spec, boolean recheck);

    /** Returns the reader for the zone's signals if this node has ever read the zone. It asks no other node, and does not fail. */
    default Optional<ZoneSignals> signals(FollowSpec spec) {
        return Optional.empty();
    }

    /**
     * Returns the name of another server whose report says that it has refused the capsule. This call does not fail.
     *
     * @param sender is the name under which the follow submits its own reports
     */
    default Optional<String> refuserOf(FollowSpec spec, String sender, Bytes32 capsule) {
        return Optional.empty();
    }

    /** Returns whether a lookup's answers may at present be waiting on a slow line. */
    default boolean isLineSlow() {
        return false;
    }

    /** Returns the id of the read with which the newest version of a shared folder was found. */
    default Optional<String> readId() {
        return Optional.empty();
    }

    /** Returns whether the zone had no label at all when this node last read it. It asks no other node. */
    default boolean hasNoLabels(FollowSpec spec) {
        return false;
    }

    /** Returns whether this is a petname or the name of an own zone. It asks no other node. */
    default boolean isNamed(Petname zone) {
        return false;
    }

    /** Returns the address of the follow's zone, which decrypts its approvals. It asks no other node. */
    default Optional<ZoneAddress> address(FollowSpec spec) {
        return spec.link().map(ZoneLink::address);
    }
}
