package org.nonos.mesh.simulation.sample;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.nonos.mesh.protocol.capsule.CapsuleDescription;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.RollLine;
import org.nonos.mesh.protocol.trust.EvidenceKey;
import org.nonos.mesh.protocol.trust.EvidenceStatement;
import org.nonos.mesh.protocol.trust.RingStatement;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Starts builders whose records are already valid. A component that is not set here is 0, false or null, so a new component needs
 * at most one line in this class.
 */
@RecordBuilder.Include({
    NodeFacts.class,
    CapsuleDescription.class,
    RollLine.Claim.class,
    RingStatement.class,
    EvidenceStatement.class
})
@RecordBuilder.Options(enableWither = false)
public final class SampleRecords {

    private SampleRecords() {}

    /** Describes a node that has no endpoints and no capabilities. */
    public static NodeFactsBuilder nodeFacts(NodeId node) {
        return NodeFactsBuilder.builder().nodeId(node).endpoints(List.of());
    }

    /** Describes a public capsule that requires no proofs. */
    public static CapsuleDescriptionBuilder capsule(NodeId publisher) {
        return CapsuleDescriptionBuilder.builder()
                .publisher(publisher)
                .length(100)
                .coding(Coding.FOUR_PLUS_TWO)
                .shardRoot(Bytes32.ZERO)
                .requiredProofs(List.of())
                .name("name")
                .version("1");
    }

    /** Describes a relay's entry in the roll, which holds for an hour. */
    public static RollLineClaimBuilder rollClaim(Endpoint endpoint) {
        return RollLineClaimBuilder.builder()
                .holdsMinutes(60)
                .relays(true)
                .onionKeys(RollLine.hashOf(new byte[1_216]))
                .endpoint(endpoint);
    }

    /** Describes a proposed ring whose roots are zero. */
    public static RingStatementBuilder ringStatement(NodeId proposer, List<NodeId> members) {
        return RingStatementBuilder.builder()
                .proposer(proposer)
                .evidenceRoot(Bytes32.ZERO)
                .ringRoot(Bytes32.ZERO)
                .members(members);
    }

    /** Describes a first statement, which counts nothing. */
    public static EvidenceStatementBuilder evidence(EvidenceKey key) {
        return EvidenceStatementBuilder.builder().key(key).sequence(1);
    }
}
