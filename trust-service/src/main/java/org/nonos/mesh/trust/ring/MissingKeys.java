package org.nonos.mesh.trust.ring;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * What to ask a peer for, so that a proposal can be checked.
 *
 * @param members ascending
 * @param holder the peer that sent the proposal as one that it holds, unless it has failed to answer
 */
public record MissingKeys(NodeId proposer, Bytes32 root, List<NodeId> members, Optional<NodeId> holder) {}
