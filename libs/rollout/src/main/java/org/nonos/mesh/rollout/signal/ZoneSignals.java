package org.nonos.mesh.rollout.signal;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.onionservice.BlindedKey;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.report.FollowerDetails;
import org.nonos.mesh.zone.HybridKey;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.WorkingKey;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneVersion;

/**
 * Writes and reads the signals with which a zone's owner wakes its followers. A signal is a {@link Holder} record, so nodes of every release
 * pass it on. Its holder is the zone's working key, blinded anew for each signal, and its capsule id is the encrypted message. Only the
 * owner can make a signal, and only those who have the zone's address can read it. docs/spec/label-signals.md has the format.
 *
 * @param workingKey the Ed25519 part of the key that signs the zone's heads
 */
public record ZoneSignals(ZoneAddress address, Bytes32 workingKey) {

    private static final String MOVED = "moved";
    private static final String CANDIDATE = "candidate/";
    private static final String PRIVATE_CANDIDATE = "private-candidate/";
    private static final String SOURCE = "source";
    private static final String UNPATCHED = "unpatched/";
    private static final String REPORT = "report/";

    /** Returns the reader for the signals of the key that has signed this head. */
    public static ZoneSignals of(ZoneAddress address, ZoneHead head) {
        return new ZoneSignals(address, HybridKey.ed25519Part(head.workingKey()));
    }

    /** Signals that this version of the zone has changed a label. */
    public static Holder moved(WorkingKey key, ZoneVersion version, long untilCycle) {
        return seal(key, MOVED, messageOf(version), untilCycle);
    }

    static Bytes32 messageOf(ZoneVersion version) {
        return Bytes32.of(ByteBuffer.allocate(Bytes32.LENGTH)
                .putLong(version.epoch())
                .putLong(version.revision())
                .array());
    }

    static Optional<ZoneVersion> versionOf(Bytes32 message) {
        return Optional.of(ByteBuffer.wrap(message.toArray()).asLongBuffer())
                .filter(numbers -> ZoneVersion.isValid(numbers.get(0), numbers.get(1)))
                .map(numbers -> new ZoneVersion(numbers.get(0), numbers.get(1)));
    }

    /** Signals that the label will name this capsule once another node has a copy. */
    public static Holder candidate(WorkingKey key, Label label, Bytes32 capsule, long untilCycle) {
        return seal(key, CANDIDATE + label.text(), capsule, untilCycle);
    }

    /** Does the same for a private capsule, which followers can fetch only once they have heard its {@link #source} too. */
    public static Holder privateCandidate(WorkingKey key, Label label, Bytes32 capsule, long untilCycle) {
        return seal(key, PRIVATE_CANDIDATE + label.text(), capsule, untilCycle);
    }

    /** Signals which node has the zone's private candidates. */
    public static Holder source(WorkingKey key, NodeId node, long untilCycle) {
        return seal(key, SOURCE, node.key(), untilCycle);
    }

    /** Returns the capsule of this label's {@link #privateCandidate}, or nothing for any other record. */
    public Optional<Bytes32> privateCandidateIn(Holder record, Label label) {
        return open(PRIVATE_CANDIDATE + label.text(), record);
    }

    /** Returns the node of {@link #source}, or nothing for any other record. */
    public Optional<NodeId> sourceIn(Holder record) {
        return open(SOURCE, record).map(NodeId::new);
    }

    /** Signals that the label has moved to this capsule without a patch from its previous one. */
    public static Holder unpatched(WorkingKey key, Label label, Bytes32 capsule, long untilCycle) {
        return seal(key, UNPATCHED + label.text(), capsule, untilCycle);
    }

    /** Returns the capsule of this label's {@link #unpatched} signal, or nothing for any other record. */
    public Optional<Bytes32> unpatchedIn(Holder record, Label label) {
        return open(UNPATCHED + label.text(), record);
    }

    /** Returns the version of {@link #moved}, or nothing for any other record. */
    public Optional<ZoneVersion> versionIn(Holder record) {
        return open(MOVED, record).flatMap(ZoneSignals::versionOf);
    }

    /** Returns the capsule of this label's {@link #candidate}, or nothing for any other record. */
    public Optional<Bytes32> candidateIn(Holder record, Label label) {
        return open(CANDIDATE + label.text(), record);
    }

    /**
     * Asks a label's followers for a fresh report. Anybody with the link may read the reports, so the address alone gives the key of this
     * signal. Its capsule id is random, and {@link FollowerDetails#brief} of it is what the followers repeat.
     */
    public static Holder reportRequest(ZoneAddress address, Label label, Bytes32 random, long untilCycle) {
        SignalTopic topic = new SignalTopic(address.toArray(), REPORT + label.text(), untilCycle);
        Signer signer = new IdentityKey(topic.factor(random));
        return Holder.sign(random, topic.sinceCycle(signer.nodeId()), untilCycle, signer);
    }

    /** Returns whether the record is a {@link #reportRequest} for this label. */
    public boolean requestsReport(Holder record, Label label) {
        SignalTopic topic = new SignalTopic(address.toArray(), REPORT + label.text(), record.untilCycle());
        return !record.isWithdrawal()
                && record.sinceCycle() == topic.sinceCycle(record.holder())
                && new IdentityKey(topic.factor(record.capsuleId())).nodeId().equals(record.holder());
    }

    private static Holder seal(WorkingKey key, String topicName, Bytes32 message, long untilCycle) {
        SignalTopic topic = new SignalTopic(key.address().toArray(), topicName, untilCycle);
        Signer signer = key.blinded(topic.factor(message));
        return Holder.sign(topic.mask(signer.nodeId(), message), topic.sinceCycle(signer.nodeId()), untilCycle, signer);
    }

    private Optional<Bytes32> open(String topicName, Holder record) {
        SignalTopic topic = new SignalTopic(address.toArray(), topicName, record.untilCycle());
        if (record.isWithdrawal() || record.sinceCycle() != topic.sinceCycle(record.holder())) {
            return Optional.empty();
        }
        Bytes32 message = topic.mask(record.holder(), record.capsuleId());
        return BlindedKey.publicKey(workingKey, topic.factor(message))
                .asOptional()
                .filter(record.holder()::equals)
                .map(_ -> message);
    }

    @Override
    public String toString() {
        return "ZoneSignals[]";
    }
}
