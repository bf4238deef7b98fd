package org.nonos.mesh.kit.local;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.nonos.mesh.local.gossip.GossipGrpc;
import org.nonos.mesh.local.gossip.GossipItem;
import org.nonos.mesh.local.gossip.GossipItems;
import org.nonos.mesh.local.gossip.PublishResponse;
import org.nonos.mesh.local.gossip.SubscribeRequest;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.layer.Layer;

/** This node's gossip, as its other layers use it. */
public final class GossipClient {

    /** Even the largest items fit one local call when there are at most this many. */
    public static final int MAX_TOGETHER = 32;

    private static final long DEADLINE_MILLIS = 5_000;

    private final LocalChannels channels;

    public GossipClient(LocalChannels channels) {
        this.channels = channels;
    }

    /** What became of an item that was to be spread. */
    public sealed interface Outcome {

        /** Verified, and on its way. */
        record Taken() implements Outcome {}

        /** @param reason one of gossip's */
        record Refused(String reason) implements Outcome {}

        /** The layer did not answer within five seconds. */
        record Away() implements Outcome {}
    }

    /** Tells once what became of it, on any thread. */
    public void publish(GossipKind kind, byte[] payload, Consumer<Outcome> outcome) {
        stub().publish(
                        item(kind, payload),
                        once(
                                response -> outcome.accept(outcomeOf(response)),
                                () -> outcome.accept(new Outcome.Away())));
    }

    /** Hands over up to {@link #MAX_TOGETHER} items in one call, so that they travel together, and tells what became of each. */
    public void publishTogether(List<GossipItem> items, Consumer<Outcome> outcome) {
        stub().publishTogether(
                        GossipItems.newBuilder().addAllItems(items).build(),
                        once(
                                all -> all.getResponsesList().forEach(each -> outcome.accept(outcomeOf(each))),
                                () -> items.forEach(_ -> outcome.accept(new Outcome.Away()))));
    }

    public static GossipItem item(GossipKind kind, byte[] payload) {
        return GossipItem.newBuilder()
                .setKindValue(kind.wireNumber())
                .setPayload(ByteString.copyFrom(payload))
                .build();
    }

    private GossipGrpc.GossipStub stub() {
        return GossipGrpc.newStub(channels.to(Layer.GOSSIP)).withDeadlineAfter(DEADLINE_MILLIS, TimeUnit.MILLISECONDS);
    }

    private static Outcome outcomeOf(PublishResponse response) {
        return response.getRefused().isEmpty() ? new Outcome.Taken() : new Outcome.Refused(response.getRefused());
    }

    private static <T> StreamObserver<T> once(Consumer<T> answered, Runnable away) {
        return new StreamObserver<>() {
            @Override
            public void onNext(T response) {
                answered.accept(response);
            }

            @Override
            public void onError(Throwable error) {
                away.run();
            }

            @Override
            public void onCompleted() {
                // One answer was all.
            }
        };
    }

    /**
     * Verified items of these kinds, from peers and from this node, as long as the watch runs. What is spread while gossip
     * is away is missed.
     */
    public Watch<GossipItem> subscribe(Set<GossipKind> kinds, BiConsumer<GossipKind, GossipItem> listener) {
        SubscribeRequest request = SubscribeRequest.newBuilder()
                .addAllKindsValue(kinds.stream().map(GossipKind::wireNumber).toList())
                .build();
        return new Watch<>(
                observer -> GossipGrpc.newStub(channels.to(Layer.GOSSIP)).subscribe(request, observer),
                item -> GossipKind.ofWireNumber(item.getKindValue())
                        .filter(kinds::contains)
                        .ifPresent(kind -> listener.accept(kind, item)));
    }
}
