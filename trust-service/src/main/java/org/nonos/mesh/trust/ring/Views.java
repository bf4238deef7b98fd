package org.nonos.mesh.trust.ring;

import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.TrustLevel;
import org.nonos.mesh.protocol.wire.Bytes32;

/** What rings ask of the rest of the trust layer; answers may change from step to step. */
public interface Views {

    TrustLevel level(NodeId node);

    /** Another number whenever a level has changed. */
    long levelChanges();

    /** 0 to 1. */
    double score(NodeId node);

    /** Over all evidence that this node holds. */
    Bytes32 evidenceRoot();
}
