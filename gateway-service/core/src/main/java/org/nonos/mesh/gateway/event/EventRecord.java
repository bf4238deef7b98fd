package org.nonos.mesh.gateway.event;

import java.util.Optional;
import org.nonos.mesh.gateway.identity.HybridIdentity;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.nonos.mesh.protocol.identity.PostQuantumKey;
import org.nonos.mesh.protocol.identity.SignatureDomain;
import org.nonos.mesh.protocol.identity.Signatures;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * An operator event as gateways exchange and store it: {@code event (length u16)}, then the countersignature if it has one. Gossip
 * carries the event alone, since earlier releases relay no other form.
 */
public record EventRecord(OperatorEvent event, Optional<Countersignature> countersignature) {
    private static final int MAX_EVENT_BYTES = 6_000;

    /**
     * {@code key 1952 | binding 64 | signature 3309}.
     *
     * @param binding the issuer's Ed25519 signature over the key's hash
     * @param signature ML-DSA-65 over the event's id
     */
    public record Countersignature(PostQuantumKey key, byte[] binding, byte[] signature) {}

    /** One of this node's events with both its signatures. */
    public static EventRecord countersign(OperatorEvent event, HybridIdentity own) {
        PostQuantumKey key = own.postQuantum().publicKey();
        return new EventRecord(
                event,
                Optional.of(new Countersignature(
                        key,
                        own.classical()
                                .sign(
                                        SignatureDomain.POST_QUANTUM_KEY,
                                        key.hash().toArray()),
                        own.postQuantum()
                                .sign(
                                        SignatureDomain.OPERATOR_EVENT,
                                        idOf(event).toArray()))));
    }

    /** The same with and without a countersignature. */
    public static Bytes32 idOf(OperatorEvent event) {
        return Hashes.sha256(event.encode());
    }

    EventMessage.Ref ref() {
        return new EventMessage.Ref(idOf(event), countersignature.isPresent());
    }

    boolean isSignedBy(Bytes32 keyHash) {
        return countersignature.filter(it -> it.key().hash().equals(keyHash)).isPresent();
    }

    /** At most 11 kB. */
    public byte[] encode() {
        ByteWriter out = new ByteWriter().var(event.encode());
        countersignature.ifPresent(
                it -> out.bytes(it.key().toArray()).bytes(it.binding()).bytes(it.signature()));
        return out.toArray();
    }

    /** Verifies every signature; whether the key is the pinned one is for the caller. */
    public static Decoded<EventRecord> decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        byte[] event = in.var(MAX_EVENT_BYTES);
        Optional<Countersignature> second = in.remaining() == 0
                ? Optional.empty()
                : Optional.of(new Countersignature(
                        new PostQuantumKey(in.bytes(PostQuantumKey.BYTES)),
                        in.bytes(Signatures.SIGNATURE_BYTES),
                        in.bytes(PostQuantumKey.SIGNATURE_BYTES)));
        return in.finish(() -> event)
                .then(OperatorEvent::decode)
                .then(it -> second.isEmpty() || holds(second.get(), it)
                        ? Decoded.ok(new EventRecord(it, second))
                        : Decoded.refused("bad-signature", "countersignature of " + it));
    }

    private static boolean holds(Countersignature second, OperatorEvent event) {
        return Signatures.verify(
                        event.issuer(),
                        SignatureDomain.POST_QUANTUM_KEY,
                        second.key().hash().toArray(),
                        second.binding())
                && second.key()
                        .verify(SignatureDomain.OPERATOR_EVENT, idOf(event).toArray(), second.signature());
    }
}
