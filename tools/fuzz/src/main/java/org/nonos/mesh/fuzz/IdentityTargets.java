package org.nonos.mesh.fuzz;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.nonos.mesh.gateway.event.EventBatch;
import org.nonos.mesh.gateway.event.EventMessage;
import org.nonos.mesh.gateway.event.FeedId;
import org.nonos.mesh.gateway.identity.HybridIdentity;
import org.nonos.mesh.gateway.identity.PinTable;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.nonos.mesh.protocol.identity.PostQuantumKey;
import org.nonos.mesh.protocol.identity.PostQuantumSigner;
import org.nonos.mesh.protocol.link.IdentityProof;

/** Post-quantum proofs, pins, and the exchange of operator events. */
final class IdentityTargets {
    private IdentityTargets() {}

    static List<Target<?>> all() {
        PinTable pins = new PinTable(List.of(), () -> {});
        pins.pin(Samples.KEY.nodeId(), Samples.hash(1), PinTable.Source.INVITATION);
        HybridIdentity own =
                new HybridIdentity(Samples.KEY, new PostQuantumSigner(Samples.KEY, new Random(2)), pins, true);
        OperatorEvent event = OperatorEvent.sign(Samples.KEY, Samples.TIME, "notice", new TreeMap<>());
        FeedId feed = new FeedId(new FeedId.Topic(event.issuer(), event.type()), 1);
        byte[] batch = new EventBatch(feed, 1, List.of(event)).sign(own).encoded();
        EventMessage.Span span = new EventMessage.Span(feed, 1, 2);
        byte[] signature = Samples.bytes(PostQuantumKey.SIGNATURE_BYTES, 3);
        return List.of(
                Target.of("identity-proof", 5_300, IdentityProof::decode, "IdentityProof.decode")
                        .holding(Oracle.canonical(IdentityProof::encode))
                        .seededWith(
                                new IdentityProof(false, signature, Optional.empty()).encode(),
                                new IdentityProof(
                                                true,
                                                signature,
                                                Optional.of(own.postQuantum().publicKey()))
                                        .encode()),
                Target.<List<PinTable.Pin>>of(
                                "pins", 512, bytes -> PinTable.parse(Samples.text(bytes)), "PinTable.parse")
                        .within(Bound.TEXT)
                        .seededWith(pins.text().getBytes(StandardCharsets.US_ASCII)),
                Target.of("event-batch", 16 * 1024, EventBatch::decode, "EventBatch.decode", "OperatorEvent.parse")
                        .holding(Oracle.nothingBut(List.of(batch)))
                        .within(Bound.HANDSHAKE)
                        .seededWith(batch),
                Target.of("event-message", EventMessage.MAX_BYTES + 8, EventMessage::decode, "EventMessage.decode")
                        .holding(Oracle.canonical(EventMessage::encode))
                        .seededWith(
                                new EventMessage.Summary(Samples.hash(4)).encode(),
                                new EventMessage.Have(List.of(span)).encode(),
                                new EventMessage.Want(span).encode(),
                                new EventMessage.Gone(List.of(span)).encode(),
                                new EventMessage.Batches(span, List.of(new EventMessage.Aged(7, batch))).encode()));
    }
}
