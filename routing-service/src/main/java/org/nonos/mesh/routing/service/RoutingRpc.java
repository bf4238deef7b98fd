package org.nonos.mesh.routing.service;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.nonos.mesh.kit.gateway.FeeViews;
import org.nonos.mesh.kit.local.LayerRefusal;
import org.nonos.mesh.kit.local.ListParts;
import org.nonos.mesh.kit.local.RoutingClient;
import org.nonos.mesh.local.routing.AcquireRequest;
import org.nonos.mesh.local.routing.AcquireResponse;
import org.nonos.mesh.local.routing.AcquireSetRequest;
import org.nonos.mesh.local.routing.AcquireSetResponse;
import org.nonos.mesh.local.routing.AnonymityView;
import org.nonos.mesh.local.routing.CircuitView;
import org.nonos.mesh.local.routing.CircuitsResponse;
import org.nonos.mesh.local.routing.EdgeView;
import org.nonos.mesh.local.routing.FareView;
import org.nonos.mesh.local.routing.MarketView;
import org.nonos.mesh.local.routing.ReleaseRequest;
import org.nonos.mesh.local.routing.RoutingGrpc;
import org.nonos.mesh.local.routing.SetAnchorRequest;
import org.nonos.mesh.local.routing.SlowRelaysView;
import org.nonos.mesh.local.routing.StorersView;
import org.nonos.mesh.local.routing.TopologyResponse;
import org.nonos.mesh.local.routing.UnpinRelayRequest;
import org.nonos.mesh.local.routing.ZoneNodeView;
import org.nonos.mesh.local.routing.ZoneNodesView;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.shared.LayerStatus;
import org.nonos.mesh.onion.circuit.CircuitOutcome;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.onion.circuit.TransferLeg;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.routing.CircuitDescription;
import org.nonos.mesh.routing.LentCircuit;
import org.nonos.mesh.routing.LentSet;
import org.nonos.mesh.routing.RoutingFacts;
import org.nonos.mesh.routing.RoutingInput;
import org.nonos.mesh.routing.path.FareOffer;
import org.nonos.mesh.routing.path.Path;
import org.nonos.mesh.routing.path.PathChooser;
import org.nonos.mesh.routing.topology.TopologyTable;
import org.nonos.mesh.routing.topology.ZoneNode;

/** The routing layer's local API. Failures carry "code: sentence" as their description. */
final class RoutingRpc extends RoutingGrpc.RoutingImplBase {

    private static final int MAX_AVOID = 64;
    private static final int MAX_DESTINATIONS = 16;
    private static final int MAX_LEGS = 4;

    private final RoutingRuntime runtime;

    RoutingRpc(RoutingRuntime runtime) {
        this.runtime = runtime;
    }

    @Override
    public void acquireCircuit(AcquireRequest request, StreamObserver<AcquireResponse> observer) {
        Optional<NodeId> destination =
                NodeId.decode(request.getDestination().toByteArray()).asOptional();
        Optional<Set<NodeId>> avoid = nodes(request.getAvoidList(), MAX_AVOID).map(HashSet::new);
        if (destination.isEmpty() || avoid.isEmpty()) {
            observer.onError(Status.INVALID_ARGUMENT
                    .withDescription("node ids have 32 bytes, and at most 64 can be avoided")
                    .asRuntimeException());
            return;
        }
        runtime.acquire(destination.get(), avoid.get(), new Caller(observer))
                .thenAccept(answer -> reply(observer, answer, RoutingRpc::response));
    }

    @Override
    public void acquireCircuits(AcquireSetRequest request, StreamObserver<AcquireSetResponse> observer) {
        acquireSet(request, observer, false);
    }

    @Override
    public void streamCircuits(AcquireSetRequest request, StreamObserver<AcquireSetResponse> observer) {
        acquireSet(request, observer, true);
    }

    private void acquireSet(AcquireSetRequest request, StreamObserver<AcquireSetResponse> observer, boolean streaming) {
        Optional<List<NodeId>> destinations =
                nodes(request.getDestinationsList(), MAX_DESTINATIONS).filter(list -> !list.isEmpty());
        Optional<Set<NodeId>> avoid = nodes(request.getAvoidList(), MAX_AVOID).map(HashSet::new);
        Optional<CircuitPurpose> purpose = CircuitPurpose.ofCode(request.getPurpose());
        if (destinations.isEmpty()
                || purpose.isEmpty()
                || avoid.isEmpty()
                || request.getLegs() < 1
                || request.getLegs() > MAX_LEGS) {
            observer.onError(Status.INVALID_ARGUMENT
                    .withDescription("node ids have 32 bytes; 1 to 16 destinations, 1 to 4 legs, at most"
                            + " 64 nodes to avoid, and a known purpose")
                    .asRuntimeException());
            return;
        }
        SetReply reply = new SetReply(observer);
        runtime.acquireSet(
                        destinations.get(),
                        request.getLegs(),
                        avoid.get(),
                        FeeViews.order(request.getFare()),
                        purpose.get(),
                        request.getHostedService(),
                        new TransferLeg(request.getTransfer(), request.getTransferLeg()),
                        Secrecy.ofName(request.getSecrecy())
                                .orElse(purpose.get().usualSecrecy()),
                        streaming ? Optional.of(reply::early) : Optional.empty(),
                        reply.caller)
                .thenAccept(reply::last);
    }

    /** A timeout ends the call on another thread than the one that brings its legs. */
    private static final class SetReply {
        final Caller caller;
        private final StreamObserver<AcquireSetResponse> observer;
        private boolean ended;

        SetReply(StreamObserver<AcquireSetResponse> observer) {
            this.observer = observer;
            this.caller = new Caller(observer);
        }

        synchronized boolean early(Decoded<LentCircuit> leg) {
            if (ended || caller.isGone()) {
                return false;
            }
            observer.onNext(response(new LentSet(leg.asOptional().stream().toList(), "")));
            return true;
        }

        synchronized void last(Decoded<LentSet> rest) {
            ended = true;
            reply(observer, rest, RoutingRpc::response);
        }
    }

    @Override
    public void slowRelays(Empty request, StreamObserver<SlowRelaysView> call) {
        StreamObserver<SlowRelaysView> observer = ListParts.sender(call);
        runtime.slowRelays()
                .thenAccept(answer -> reply(observer, answer, slow -> {
                    SlowRelaysView.Builder view = SlowRelaysView.newBuilder();
                    slow.forEach((node, factor) -> view.addRelaysBuilder()
                            .setNodeId(PlaneClient.bytes(node))
                            .setFactor(factor));
                    return view.build();
                }));
    }

    @Override
    public void setAnchor(SetAnchorRequest request, StreamObserver<Empty> observer) {
        if (request.getCycle() < 0 || request.getAnchor().size() != Bytes32.LENGTH) {
            observer.onError(Status.INVALID_ARGUMENT
                    .withDescription("a cycle is below 2^63, and an anchor has 32 bytes")
                    .asRuntimeException());
            return;
        }
        runtime.give(new RoutingInput.CycleClosed(
                request.getCycle(), Bytes32.of(request.getAnchor().toByteArray())));
        answer(observer, Empty.getDefaultInstance());
    }

    @Override
    public void unpin(UnpinRelayRequest request, StreamObserver<Empty> observer) {
        Optional<NodeId> node = NodeId.decode(request.getNodeId().toByteArray()).asOptional();
        if (node.isEmpty()) {
            observer.onError(Status.INVALID_ARGUMENT
                    .withDescription("a node id has 32 bytes")
                    .asRuntimeException());
            return;
        }
        runtime.unpin(node.get()).thenAccept(answer -> reply(observer, answer, _ -> Empty.getDefaultInstance()));
    }

    @Override
    public void watchStorers(Empty request, StreamObserver<StorersView> observer) {
        runtime.storers().add((ServerCallStreamObserver<StorersView>) observer);
    }

    @Override
    public void zoneNodes(Empty request, StreamObserver<ZoneNodesView> call) {
        StreamObserver<ZoneNodesView> observer = ListParts.sender(call);
        runtime.zoneNodes()
                .thenAccept(answer -> reply(
                        observer,
                        answer,
                        nodes -> ZoneNodesView.newBuilder()
                                .addAllNodes(
                                        nodes.stream().map(RoutingRpc::view).toList())
                                .build()));
    }

    private static ZoneNodeView view(ZoneNode node) {
        return ZoneNodeView.newBuilder()
                .setNodeId(PlaneClient.bytes(node.id()))
                .setNetwork(node.network())
                .setDirectory(node.roles().directory())
                .setOpenMirror(node.roles().openMirror())
                .setFirstSeenMillis(node.firstSeenMillis())
                .build();
    }

    private static AcquireSetResponse response(LentSet set) {
        return AcquireSetResponse.newBuilder()
                .setDisjointness(set.disjointness())
                .addAllLegs(set.legs().stream().map(RoutingRpc::response).toList())
                .build();
    }

    private static AcquireResponse response(LentCircuit lent) {
        Path path = lent.path();
        return AcquireResponse.newBuilder()
                .setHandle(lent.handle())
                .addAllPath(path.hops().stream().map(PlaneClient::bytes).toList())
                .setReducedAnonymity(path.reduced())
                .setAnonymity(path.label())
                .setDrainAtMillis(lent.drainAtMillis())
                .setEndsAtMillis(lent.endsAtMillis())
                .setFare(lent.fare().text())
                .build();
    }

    @Override
    public void releaseCircuit(ReleaseRequest request, StreamObserver<Empty> observer) {

        Optional<NodeId> suspect =
                NodeId.decode(request.getSuspect().toByteArray()).asOptional();
        runtime.release(
                new RoutingInput.Release(request.getHandle(), CircuitOutcome.ofCode(request.getFailure()), suspect));
        answer(observer, Empty.getDefaultInstance());
    }

    @Override
    public void circuits(Empty request, StreamObserver<CircuitsResponse> call) {
        StreamObserver<CircuitsResponse> observer = ListParts.sender(call);
        runtime.describe()
                .thenAccept(answer -> reply(
                        observer,
                        answer,
                        view -> CircuitsResponse.newBuilder()
                                .addAllCircuits(view.circuits().stream()
                                        .map(RoutingRpc::view)
                                        .toList())
                                .build()));
    }

    @Override
    public void topology(Empty request, StreamObserver<TopologyResponse> observer) {
        runtime.describe()
                .thenAccept(answer -> reply(
                        observer,
                        answer,
                        view -> TopologyResponse.newBuilder()
                                .addAllEdges(view.edges().stream()
                                        .map(RoutingRpc::view)
                                        .toList())
                                .build()));
    }

    @Override
    public void anonymity(Empty request, StreamObserver<AnonymityView> observer) {
        RoutingFacts facts = runtime.facts();
        answer(
                observer,
                AnonymityView.newBuilder()
                        .setNodes(facts.nodesKnown())
                        .setExpectsFullPaths(facts.hasFullPath() || facts.awaitsFullPath())
                        .setHidesHosts(facts.hasFullPath() && facts.nodesKnown() > PathChooser.FEW_NODES)
                        .build());
    }

    @Override
    public void market(Empty request, StreamObserver<MarketView> observer) {
        runtime.market()
                .thenAccept(answer -> reply(
                        observer,
                        answer,
                        offers -> MarketView.newBuilder()
                                .setRelays(offers.getFirst().allRelays())
                                .addAllFares(
                                        offers.stream().map(RoutingRpc::view).toList())
                                .build()));
    }

    private static FareView view(FareOffer offer) {
        return FareView.newBuilder()
                .setFare(offer.fare())
                .setRelays(offer.relays())
                .setWeightShare(offer.weightShare())
                .setMedianBytesPerSecond(offer.medianBytesPerSecond())
                .setBusyRelays(offer.busyRelays())
                .setObstacle(offer.obstacle())
                .build();
    }

    @Override
    public void status(Empty request, StreamObserver<LayerStatus> observer) {
        RoutingFacts facts = runtime.facts();
        answer(
                observer,
                LayerStatus.newBuilder()
                        .setLayer(Layer.ROUTING.id())
                        .addAllFindings(runtime.findings().toProto())
                        .putFacts("nodes", Integer.toString(facts.nodesKnown()))
                        .putFacts("edges", Integer.toString(facts.edges()))
                        .putFacts("circuits", Integer.toString(facts.circuitsReady()))
                        .putFacts("building", Integer.toString(facts.circuitsBuilding()))
                        .putFacts("leased", Integer.toString(facts.circuitsLeased()))
                        .putFacts(
                                "guards",
                                facts.guards().usable() + " of "
                                        + facts.guards().kept())
                        .putFacts("anonymity", facts.anonymity())
                        .build());
    }

    /** Empty when one of them is no node id, or when there are more than {@code most}. */
    private static Optional<List<NodeId>> nodes(List<ByteString> ids, int most) {
        List<NodeId> nodes = new ArrayList<>();
        for (ByteString bytes : ids) {
            Optional<NodeId> node = NodeId.decode(bytes.toByteArray()).asOptional();
            if (node.isEmpty() || nodes.size() >= most) {
                return Optional.empty();
            }
            nodes.add(node.get());
        }
        return Optional.of(nodes);
    }

    private static <A, T> void reply(StreamObserver<T> observer, Decoded<A> answer, Function<A, T> response) {
        switch (answer) {
            case Decoded.Ok<A>(A value) -> answer(observer, response.apply(value));
            case Decoded.Refused<A>(String code, String sentence) -> observer.onError(failure(code, sentence));
        }
    }

    private static RuntimeException failure(String code, String sentence) {
        Status status = switch (code) {
            case RoutingClient.DESTINATION_SELF -> Status.INVALID_ARGUMENT;
            case "destination-unknown" -> Status.NOT_FOUND;
            case "destination-distrusted" -> Status.FAILED_PRECONDITION;
            case LayerRefusal.BUSY -> Status.RESOURCE_EXHAUSTED;
            default -> Status.UNAVAILABLE;
        };
        return new LayerRefusal(code, sentence).as(status);
    }

    private static CircuitView view(CircuitDescription circuit) {
        return CircuitView.newBuilder()
                .setHandle(circuit.handle())
                .setState(circuit.state().name().toLowerCase(java.util.Locale.ROOT))
                .addAllPath(
                        circuit.path().hops().stream().map(PlaneClient::bytes).toList())
                .setCreatedAtMillis(circuit.createdAtMillis())
                .setBuildMillis((int) circuit.buildMillis())
                .setBytesIn(circuit.bytesIn())
                .setBytesOut(circuit.bytesOut())
                .setOpenStreams(circuit.openStreams())
                .setReducedAnonymity(circuit.path().reduced())
                .setAnonymity(circuit.path().label())
                .setProven(circuit.proven())
                .addAllPostQuantum(circuit.postQuantum())
                .setFare(circuit.fare())
                .setPaidHops(circuit.paidHops())
                .setSpentUnits(circuit.spentUnits())
                .build();
    }

    private static EdgeView view(TopologyTable.Edge edge) {
        return EdgeView.newBuilder()
                .setA(PlaneClient.bytes(edge.a()))
                .setB(PlaneClient.bytes(edge.b()))
                .setBothSigned(edge.bothSigned())
                .setRttMicros((int) edge.rttMicros())
                .setObservedBytesPerSecond(edge.bytesPerSecond())
                .build();
    }

    private static <T> void answer(StreamObserver<T> observer, T response) {
        observer.onNext(response);
        observer.onCompleted();
    }
}
