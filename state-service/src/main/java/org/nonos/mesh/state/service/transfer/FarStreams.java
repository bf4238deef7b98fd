package org.nonos.mesh.state.service.transfer;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.kit.gateway.FeeViews;
import org.nonos.mesh.kit.local.LayerRefusal;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.local.gateway.GatewayGrpc;
import org.nonos.mesh.local.routing.AcquireResponse;
import org.nonos.mesh.local.routing.AcquireSetRequest;
import org.nonos.mesh.local.routing.AcquireSetResponse;
import org.nonos.mesh.local.routing.ReleaseRequest;
import org.nonos.mesh.local.routing.RoutingGrpc;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.shared.StreamData;
import org.nonos.mesh.local.shared.StreamOpen;
import org.nonos.mesh.local.shared.StreamOpened;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.state.api.StateEffect.LegOpening;
import org.nonos.mesh.state.api.StateEffect.OpenLegs;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.Way;
import org.nonos.mesh.state.message.MessageFraming;
import org.nonos.mesh.state.message.ProgressReports;
import org.nonos.mesh.state.message.StreamCodec;

/**
 * The streams over circuits that the core has opened to far nodes, through the gateway. For the legs of a transfer the
 * circuits are acquired here, together, so that routing can keep them apart.
 */
public final class FarStreams {

    private static final String SERVICE = "state";

    /** This purpose makes routing build a circuit of one hop. */
    private static final String DIRECT_PURPOSE = "direct";

    /** Routing has this long for a dial and one handshake. */
    private static final long DIRECT_MILLIS = 5_000;

    /** The gateway may send a stream this many messages that the core's queue has not taken yet. */
    private static final int MESSAGES_AHEAD = 4;

    private final LocalChannels channels;
    private final CoreInbox inbox;
    private final long acquireMillis;
    private final Map<Long, FarStream> streams = new ConcurrentHashMap<>();
    private final Map<Long, ByteString> unsent = new ConcurrentHashMap<>();

    /** @param acquireMillis how long routing may take for a set of circuits */
    public FarStreams(LocalChannels channels, CoreInbox inbox, long acquireMillis) {
        this.channels = channels;
        this.inbox = inbox;
        this.acquireMillis = acquireMillis;
    }

    public void open(long session, NodeId peer) {
        FarStream stream = new FarStream(session, peer);
        streams.put(session, stream);
        stream.start(0);
        inbox.tellLater(new StateInput.SessionOpened(session, Way.UNKNOWN));
    }

    public void openLegs(OpenLegs open) {
        // Each direct leg has a request of its own, so that it does not wait while another source is dialled.
        open.legs().stream()
                .filter(LegOpening::direct)
                .forEach(leg -> acquire(open, List.of(leg), DIRECT_PURPOSE, DIRECT_MILLIS));
        List<LegOpening> relayed =
                open.legs().stream().filter(leg -> !leg.direct()).toList();
        if (!relayed.isEmpty()) {
            acquire(open, relayed, "", acquireMillis);
        }
    }

    private void acquire(OpenLegs open, List<LegOpening> legs, String purpose, long timeoutMillis) {
        List<FarStream> waiting = new ArrayList<>();
        for (LegOpening leg : legs) {
            FarStream stream = new FarStream(leg.session(), leg.holder());
            streams.put(leg.session(), stream);
            waiting.add(stream);
        }
        AcquireSetRequest request = AcquireSetRequest.newBuilder()
                .addAllDestinations(
                        legs.stream().map(leg -> bytes(leg.holder())).toList())
                .setLegs(legs.size())
                .setPurpose(purpose)
                .setFare(FeeViews.view(open.fare()))
                .setSecrecy(open.secrecy().name())
                .addAllAvoid(open.avoid().stream().map(FarStreams::bytes).toList())
                .build();
        RoutingGrpc.RoutingStub routing =
                RoutingGrpc.newStub(channels.to(Layer.ROUTING)).withDeadlineAfter(timeoutMillis, TimeUnit.MILLISECONDS);
        routing.streamCircuits(request, new Acquired(waiting));
    }

    private static ByteString bytes(NodeId node) {
        return ByteString.copyFrom(node.toArray());
    }

    /** Gives each circuit to a leg that ends where it does. */
    private final class Acquired implements StreamObserver<AcquireSetResponse> {

        private final List<FarStream> waiting;

        private String disjointness = "";

        Acquired(List<FarStream> waiting) {
            this.waiting = waiting;
        }

        @Override
        public void onNext(AcquireSetResponse set) {
            for (AcquireResponse circuit : set.getLegsList()) {
                List<NodeId> path = path(circuit.getPathList());
                waiting.stream()
                        .filter(leg -> !path.isEmpty() && leg.peer.equals(path.getLast()))
                        .findFirst()
                        .filter(waiting::remove)
                        .filter(FarStream::isWanted)
                        .ifPresentOrElse(leg -> use(leg, circuit, path), () -> release(circuit.getHandle()));
            }
            disjointness = set.getDisjointness();
        }

        private void use(FarStream leg, AcquireResponse circuit, List<NodeId> path) {
            leg.start(circuit.getHandle());
            Way way = new Way(path, circuit.getAnonymity(), circuit.getDrainAtMillis(), circuit.getFare());
            leg.inputs.add(new StateInput.SessionOpened(leg.session, way));
        }

        @Override
        public void onError(Throwable error) {
            Status status = Status.fromThrowable(error);
            String why = Objects.requireNonNullElse(
                    status.getDescription(), status.getCode().name());
            boolean isShort = LayerRefusal.in(error)
                    .filter(it -> it.code().equals(Secrecy.SHORT_PATH))
                    .isPresent();
            giveUp(isShort ? why : "no circuit to a holder: " + why, isShort);
        }

        private void giveUp(String reason, boolean heldBack) {
            List.copyOf(waiting).forEach(leg -> leg.end(reason, heldBack));
            waiting.clear();
        }

        @Override
        public void onCompleted() {
            giveUp("routing had no circuit for this leg: " + disjointness, false);
        }
    }

    private static List<NodeId> path(List<ByteString> hops) {
        return hops.stream()
                .flatMap(hop -> NodeId.decode(hop.toByteArray()).asOptional().stream())
                .toList();
    }

    /** A circuit that nobody wants any more. */
    private void release(long handle) {
        RoutingGrpc.newStub(channels.to(Layer.ROUTING))
                .releaseCircuit(ReleaseRequest.newBuilder().setHandle(handle).build(), new Unheard());
    }

    private static final class Unheard implements StreamObserver<Empty> {
        @Override
        public void onNext(Empty value) {}

        @Override
        public void onError(Throwable error) {}

        @Override
        public void onCompleted() {}
    }

    /** Goes with the next {@link #flush}, so that short requests share a cell. */
    public void send(long session, byte[] message) {
        FarStream stream = streams.get(session);
        if (stream != null) {
            stream.unanswered.incrementAndGet();
        }
        ByteString framed = UnsafeByteOperations.unsafeWrap(MessageFraming.frame(message));
        if (Objects.requireNonNull(unsent.merge(session, framed, ByteString::concat))
                        .size()
                >= StreamCodec.MAX_BYTES) {
            flush(session);
        }
    }

    public void flush() {
        unsent.keySet().forEach(this::flush);
    }

    private void flush(long session) {
        ByteString messages = unsent.remove(session);
        FarStream stream = streams.get(session);
        if (messages != null && stream != null) {
            stream.send(StreamData.newBuilder().setData(messages).build());
        }
    }

    public void close(long session) {
        flush(session);
        FarStream stream = streams.remove(session);
        if (stream != null) {
            stream.leave();
        }
    }

    public void closeAll() {
        streams.keySet().forEach(this::close);
    }

    private final class FarStream implements ClientResponseObserver<StreamData, StreamData> {

        private final long session;
        private final NodeId peer;
        private final MessageFraming framing = new MessageFraming();
        private final AtomicInteger unanswered = new AtomicInteger();
        private final ProgressReports progress = new ProgressReports();
        private final StreamInputs inputs = new StreamInputs(inbox);
        private volatile @Nullable ClientCallStreamObserver<StreamData> call;
        private boolean over;

        FarStream(long session, NodeId peer) {
            this.session = session;
            this.peer = peer;
        }

        @Override
        public synchronized void beforeStart(ClientCallStreamObserver<StreamData> stream) {
            call = stream;
            stream.disableAutoRequestWithInitial(MESSAGES_AHEAD);
        }

        /** @param circuit the handle of an acquired circuit; 0: the gateway acquires one */
        void start(long circuit) {
            // The gateway's thread takes the answers apart, so the core is woken only for whole ones.
            GatewayGrpc.newStub(channels.to(Layer.GATEWAY))
                    .withExecutor(Runnable::run)
                    .openStream(this);
            send(StreamData.newBuilder()
                    .setOpen(StreamOpen.newBuilder()
                            .setDestination(bytes(peer))
                            .setService(SERVICE)
                            .setCircuit(circuit))
                    .build());
        }

        synchronized boolean isWanted() {
            return !over;
        }

        synchronized void send(StreamData data) {
            if (call != null && !over) {
                call.onNext(data);
            }
        }

        /** After an ordinary end the far node would still send its answers, which can fill a slow line for minutes. */
        synchronized void leave() {
            if (call != null && !over && unanswered.get() > 0) {
                over = true;
                call.cancel("abandoned", null);
            } else if (call != null && !over) {
                call.onNext(StreamData.newBuilder().setLast(true).build());
                call.onCompleted();
            }
            over = true;
        }

        @Override
        public void onNext(StreamData piece) {
            if (!piece.getFailure().isEmpty()) {
                end(piece.getFailure());
                return;
            }
            inputs.add(inputsOf(piece), () -> Objects.requireNonNull(call).request(1));
            if (piece.getLast()) {
                end("the remote node closed the stream");
            }
        }

        private List<StateInput> inputsOf(StreamData piece) {
            if (piece.hasOpened()) {
                return opened(piece.getOpened());
            }
            return piece.getData().isEmpty() && !piece.getLast()
                    ? List.of(new StateInput.SessionProgress(session, 0))
                    : replies(piece.getData());
        }

        private List<StateInput> opened(StreamOpened opened) {
            List<NodeId> path = path(opened.getPathList());
            return path.isEmpty()
                    ? List.of()
                    : List.of(new StateInput.SessionOpened(session, new Way(path, opened.getAnonymity(), 0)));
        }

        private List<StateInput> replies(ByteString data) {
            // An empty message is refused by the core as any other nonsense is, and the holder blamed.
            List<byte[]> messages =
                    framing.add(data.asReadOnlyByteBufferList()).asOptional().orElse(List.of(new byte[0]));
            unanswered.addAndGet(-messages.size());
            List<StateInput> replies = new ArrayList<>(messages.size());
            for (byte[] message : messages) {
                replies.add(new StateInput.SessionReply(session, message));
            }
            int bytes = progress.arrived(
                    !messages.isEmpty(), framing.unfinishedBytes(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
            if (bytes > 0) {
                replies.add(new StateInput.SessionProgress(session, bytes));
            }
            return replies;
        }

        @Override
        public void onError(Throwable error) {
            end("the gateway closed the stream: " + Status.fromThrowable(error).getCode());
        }

        @Override
        public void onCompleted() {
            end("the stream ended");
        }

        private void end(String reason) {
            end(reason, false);
        }

        private void end(String reason, boolean heldBack) {
            synchronized (this) {
                if (!over && call != null) {
                    over = true;
                    call.cancel("ended", null);
                }
                over = true;
            }
            if (streams.remove(session) != null) {
                inputs.add(new StateInput.SessionEnded(session, reason, heldBack));
            }
        }
    }
}
