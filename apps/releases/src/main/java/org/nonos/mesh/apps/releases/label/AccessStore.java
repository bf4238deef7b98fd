package org.nonos.mesh.apps.releases.label;

import java.util.Map;
import org.nonos.mesh.protocol.capsule.AccessKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Decides who can read this node's capsules. Calls block, and throw a {@code ZoneFailure} if the capsule store fails. */
public interface AccessStore {

    /** Lets those who have the key read a private capsule and its patches. It does nothing for any other capsule. */
    void grant(Bytes32 capsule, AccessKey key);

    /** Says which private capsules the zone of this key names, each with the node that has released it. */
    void hint(AccessKey key, Map<Bytes32, NodeId> sources);

    /** Ends all serving under this key. */
    void revoke(AccessKey key);

    /** Tells all holders to stop serving a capsule. It does nothing unless this node has published the capsule. */
    void withdraw(Bytes32 capsule);
}
