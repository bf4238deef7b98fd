package org.nonos.mesh.rollout.signal;

import java.util.Optional;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneCipher;
import org.nonos.mesh.zone.ZoneVersion;

/**
 * Writes and reads the signals with which a node that has received a release file wakes the zone's followers. That node has no key of the
 * zone, and perhaps no link, so the secret travels in the file. Whoever has it can only make followers look; the head decides what runs.
 */
public record CarrierSignals(Bytes32 secret) {

    private static final String CARRIER = "carrier";
    private static final String CARRIED = "carried";

    public static CarrierSignals of(ZoneAddress address) {
        return new CarrierSignals(Bytes32.of(ZoneCipher.derive("carrier-signals", address.toArray())));
    }

    /** Signals that this node can be asked for the zone's head. */
    public Holder carrier(NodeId node, long untilCycle) {
        return seal(CARRIER, node.key(), untilCycle);
    }

    /** Signals that a file has brought this version. */
    public Holder carried(ZoneVersion version, long untilCycle) {
        return seal(CARRIED, ZoneSignals.messageOf(version), untilCycle);
    }

    /** Returns the node of {@link #carrier}, or nothing for any other record. */
    public Optional<NodeId> carrierIn(Holder record) {
        return open(CARRIER, record).map(NodeId::new);
    }

    /** Returns the version of {@link #carried}, or nothing for any other record. */
    public Optional<ZoneVersion> versionIn(Holder record) {
        return open(CARRIED, record).flatMap(ZoneSignals::versionOf);
    }

    private Holder seal(String topicName, Bytes32 message, long untilCycle) {
        SignalTopic topic = new SignalTopic(secret.toArray(), topicName, untilCycle);
        Signer signer = new IdentityKey(topic.factor(message));
        return Holder.sign(topic.mask(signer.nodeId(), message), topic.sinceCycle(signer.nodeId()), untilCycle, signer);
    }

    private Optional<Bytes32> open(String topicName, Holder record) {
        SignalTopic topic = new SignalTopic(secret.toArray(), topicName, record.untilCycle());
        if (record.isWithdrawal() || record.sinceCycle() != topic.sinceCycle(record.holder())) {
            return Optional.empty();
        }
        return Optional.of(topic.mask(record.holder(), record.capsuleId()))
                .filter(message ->
                        new IdentityKey(topic.factor(message)).nodeId().equals(record.holder()));
    }

    @Override
    public String toString() {
        return "CarrierSignals[]";
    }
}
