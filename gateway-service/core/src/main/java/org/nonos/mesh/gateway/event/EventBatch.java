package org.nonos.mesh.gateway.event;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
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
 * Operator events that their issuer has signed together, so that they share the cost of one post-quantum signature.
 *
 * <p>The form is {@code feed | number u32 | count u16 | count × event (length u16) | key 1952 | Ed25519 64 | ML-DSA 3309}.
 *
 * @param number counts the feed's batches from 1
 */
public record EventBatch(FeedId feed, long number, List<OperatorEvent> events) {
    /** An issuer begins the next batch once the events of one have this size. */
    static final int FULL_BYTES = 32 * 1024;

    static final int MAX_BYTES = 48 * 1024;
    static final int SEAL_BYTES = PostQuantumKey.BYTES + Signatures.SIGNATURE_BYTES + PostQuantumKey.SIGNATURE_BYTES;

    /** A batch whose signatures are valid. The caller decides whether the key is the one that it has pinned. */
    public record Verified(EventBatch batch, Bytes32 keyHash, byte[] encoded) {}

    /** Returns the batch without its key and signatures. */
    public byte[] body() {
        ByteWriter out = feed.writeTo(new ByteWriter()).u32(number).u16(events.size());
        events.forEach(event -> out.var(event.encode()));
        return out.toArray();
    }

    public Verified sign(HybridIdentity own) {
        PostQuantumKey key = own.postQuantum().publicKey();
        ByteWriter out = new ByteWriter().bytes(body()).bytes(key.toArray());
        byte[] digest = digest(out.toArray());
        out.bytes(own.classical().sign(SignatureDomain.EVENT_BATCH, digest))
                .bytes(own.postQuantum().sign(SignatureDomain.EVENT_BATCH, digest));
        return new Verified(this, key.hash(), out.toArray());
    }

    /** Decodes a peer's bytes, and verifies both signatures. They cover the events, whose own signatures need no second check. */
    public static Decoded<Verified> decode(byte[] bytes) {
        if (bytes.length > MAX_BYTES) {
            return Decoded.refused("batch-too-long", bytes.length + " bytes, at most " + MAX_BYTES);
        }
        ByteReader in = new ByteReader(bytes);
        EventBatch batch = readBody(in);
        byte[] keyBytes = in.bytes(PostQuantumKey.BYTES);
        int signedBytes = in.position();
        byte[] classical = in.bytes(Signatures.SIGNATURE_BYTES);
        byte[] postQuantum = in.bytes(PostQuantumKey.SIGNATURE_BYTES);
        return in.finish(() -> new PostQuantumKey(keyBytes)).then(key -> {
            byte[] digest = digest(Arrays.copyOf(bytes, signedBytes));
            return Signatures.verify(batch.feed.issuer(), SignatureDomain.EVENT_BATCH, digest, classical)
                            && key.verify(SignatureDomain.EVENT_BATCH, digest, postQuantum)
                    ? Decoded.ok(new Verified(batch, key.hash(), bytes))
                    : Decoded.refused("bad-signature", "events of " + batch.feed.issuer());
        });
    }

    /** Verifies nothing. The result counts only if the reader has not failed. */
    static EventBatch readBody(ByteReader in) {
        FeedId feed = FeedId.read(in);
        long number = in.u32();
        int count = in.u16();
        if (number == 0 || count == 0) {
            in.fail("bad-batch", "a batch has a number and events");
        }
        List<OperatorEvent> events = new ArrayList<>();
        while (events.size() < count && !in.failed()) {
            OperatorEvent.parse(in.var(OperatorEvent.MAX_BYTES))
                    .asOptional()
                    .filter(it -> feed.topic().equals(new FeedId.Topic(it.issuer(), it.type())))
                    .ifPresentOrElse(events::add, () -> in.fail("bad-event", "an event does not belong to its feed"));
        }
        return new EventBatch(feed, number, events);
    }

    private static byte[] digest(byte[] signed) {
        return Hashes.sha256(signed).toArray();
    }
}
