package org.nonos.mesh.apps.sharing.service.zone;

import java.util.Optional;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Label;

/**
 * Says which labels this node follows, and which capsule each follow has accepted. A feature that shows a label to the
 * node's user asks here first, so that it never shows a version that the follow has refused or is still waiting for.
 */
public interface FollowedLabels {

    /**
     * What a follow has made of its label.
     *
     * @param name the follow's name, such as {@code stable.shop}
     * @param accepted the capsule that has passed the follow's checks and is in use, if there is one
     * @param problem a sentence that says why the follow has not accepted the label's current capsule
     */
    record Followed(String name, Optional<Bytes32> accepted, Optional<String> problem) {}

    /**
     * Returns the follow of a label, or nothing if the node does not follow it. This call does not block.
     *
     * @param zoneHash the value of {@code link.address().id().hash()} for the zone's link
     */
    Optional<Followed> find(Bytes32 zoneHash, Label label);

    /** Returns the name by which this node reaches the label of a site or seed. It contains the zone's address if the follow has a link of its own. */
    default Optional<String> secretNameOf(String follow) {
        return Optional.empty();
    }
}
