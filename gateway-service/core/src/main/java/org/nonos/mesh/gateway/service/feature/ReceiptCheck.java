package org.nonos.mesh.gateway.service.feature;

import org.nonos.mesh.protocol.wire.Bytes32;

/** Asked before this node attests something at its operator's request. */
public interface ReceiptCheck {

    /** Throws a {@code CallFailure} if the feature cannot confirm what the receipt would say. It may block. */
    void require(String kind, Bytes32 capsuleId);
}
