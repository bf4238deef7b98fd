package org.nonos.mesh.trust;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.discovery.ProofKey;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.Evidence;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.trust.EvidenceKey;
import org.nonos.mesh.simulation.sample.SampleRecords;
import org.nonos.mesh.trust.ring.KeyCheck;
import org.nonos.mesh.trust.ring.RingSettings;

/** Identities and evidence for tests, numbered. */
final class Nodes {

    static final RingSettings RINGS =
            new RingSettings(7, TrustSettings.defaults().cycles(), 50, 10);
    static final KeyCheck ANY_KEY = (node, key) -> true;
    static final KeyCheck BOUND_KEY =
            (node, key) -> Arrays.equals(key.binding(), proofKey(node).binding());

    private Nodes() {}

    /** Follows from the id. */
    static ProofKey proofKey(NodeId node) {
        return new ProofKey(
                Arrays.copyOf(node.toArray(), ProofKey.COMMITMENT_BYTES),
                node.toArray(),
                Arrays.copyOf(node.toArray(), ProofKey.BINDING_BYTES));
    }

    static IdentityKey key(int number) {
        byte[] seed = new byte[IdentityKey.SEED_BYTES];
        seed[0] = (byte) number;
        seed[1] = (byte) (number >> 8);
        seed[2] = (byte) (number >> 16);
        return new IdentityKey(seed);
    }

    static NodeId id(int number) {
        return key(number).nodeId();
    }

    static Evidence evidence(
            IdentityKey issuer,
            NodeId subject,
            long window,
            long cycle,
            long sequence,
            long positives,
            long negatives) {
        EvidenceKey key = new EvidenceKey(issuer.nodeId(), subject, EvidenceClass.PROOF);
        return Evidence.sign(
                SampleRecords.evidence(key)
                        .windowStartCycle(window)
                        .cycle(cycle)
                        .sequence(sequence)
                        .positives(positives)
                        .negatives(negatives)
                        .build(),
                issuer);
    }

    static EvidenceSlot slot(IdentityKey issuer, NodeId subject, long sequence, long positives) {
        return new EvidenceSlot.Held(evidence(issuer, subject, 0, sequence, sequence, positives, 0));
    }

    /** What a core answers. */
    static <A> A answer(Function<Ask<A>, TrustInput> question, Function<TrustInput, List<TrustEffect>> core) {
        List<A> answers = new ArrayList<>();
        for (TrustEffect effect : core.apply(question.apply(answers::add))) {
            if (effect instanceof TrustEffect.Reply<?> reply) {
                reply.deliver();
            }
        }
        return answers.getFirst();
    }
}
