package org.nonos.mesh.trust.service;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.nonos.mesh.kit.local.ListParts;
import org.nonos.mesh.kit.loop.LayerLoop.BusyException;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.shared.LayerStatus;
import org.nonos.mesh.local.trust.BroughtRequest;
import org.nonos.mesh.local.trust.ExplainRequest;
import org.nonos.mesh.local.trust.ObserveRequest;
import org.nonos.mesh.local.trust.PeerReportRequest;
import org.nonos.mesh.local.trust.PrivateScoreView;
import org.nonos.mesh.local.trust.RingsView;
import org.nonos.mesh.local.trust.ScoresResponse;
import org.nonos.mesh.local.trust.TrustExplanation;
import org.nonos.mesh.local.trust.TrustGrpc;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.trust.Explanation;
import org.nonos.mesh.trust.Observation;
import org.nonos.mesh.trust.PeerReport;
import org.nonos.mesh.trust.TrustInput;
import org.nonos.mesh.trust.TrustLayerInput;
import org.nonos.mesh.trust.fee.FeeInput;

/** The trust layer's local API. */
final class TrustRpc extends TrustGrpc.TrustImplBase {

    private final TrustRuntime runtime;
    private final int maxObservations;

    TrustRpc(TrustRuntime runtime, int maxObservations) {
        this.runtime = runtime;
        this.maxObservations = maxObservations;
    }

    /** Answers once the observations are on the disk. */
    @Override
    public void observe(ObserveRequest request, StreamObserver<Empty> answer) {
        take(request, TrustInput.Observed::new, answer);
    }

    @Override
    public void observePrivately(ObserveRequest request, StreamObserver<Empty> answer) {
        take(request, TrustInput.ObservedPrivately::new, answer);
    }

    private void take(
            ObserveRequest request,
            BiFunction<List<Observation>, Ask<Integer>, TrustLayerInput> input,
            StreamObserver<Empty> answer) {
        if (request.getObservationsCount() > maxObservations) {
            invalid(answer, "at most " + maxObservations + " observations in one call");
            return;
        }
        List<Observation> seen = new ArrayList<>();
        for (var one : request.getObservationsList()) {
            switch (TrustProtos.observation(one)) {
                case Decoded.Ok<Observation>(Observation observation) -> seen.add(observation);
                case Decoded.Refused<Observation>(String code, String detail) -> {
                    invalid(answer, detail);
                    return;
                }
            }
        }
        this.<Integer>ask(answer, ask -> input.apply(seen, ask), kept -> complete(answer, Empty.getDefaultInstance()));
    }

    @Override
    public void brought(BroughtRequest request, StreamObserver<Empty> answer) {
        request.getPeersList().stream()
                .limit(maxObservations)
                .flatMap(peer -> NodeId.decode(peer.toByteArray()).asOptional().stream())
                .forEach(peer ->
                        runtime.tell(new TrustLayerInput.Fees(new FeeInput.Brought(peer, request.getReceipts()))));
        complete(answer, Empty.getDefaultInstance());
    }

    @Override
    public void scores(Empty request, StreamObserver<ScoresResponse> call) {
        StreamObserver<ScoresResponse> answer = ListParts.sender(call);
        ask(answer, TrustInput.AskScores::new, scores -> {
            ScoresResponse.Builder response = ScoresResponse.newBuilder();
            scores.forEach(score -> response.addScores(TrustProtos.toProto(score)));
            complete(answer, response.build());
        });
    }

    @Override
    public void watchScores(Empty request, StreamObserver<org.nonos.mesh.local.trust.TrustScore> answer) {
        watch(TrustInput.AskScores::new, runtime.watchers(), answer);
    }

    @Override
    public void watchPrivateScores(Empty request, StreamObserver<PrivateScoreView> answer) {
        watch(TrustInput.AskTally::new, runtime.tallyWatchers(), answer);
    }

    private <S, V> void watch(
            Function<Ask<List<S>>, TrustLayerInput> question, ScoreWatchers<S, V> watchers, StreamObserver<V> answer) {
        var observer = (ServerCallStreamObserver<V>) answer;
        observer.setOnReadyHandler(() -> watchers.ready(observer));
        observer.setOnCancelHandler(() -> {
            // Cleared away with the next change; the handler keeps a cancelled stream from throwing.
        });
        follow(answer, question, scores -> watchers.add(observer, scores));
    }

    @Override
    public void rings(Empty request, StreamObserver<RingsView> call) {
        StreamObserver<RingsView> answer = ListParts.sender(call);
        ask(answer, TrustInput.AskRings::new, rings -> complete(answer, TrustProtos.toProto(rings)));
    }

    @Override
    public void watchRings(Empty request, StreamObserver<RingsView> answer) {
        var observer = (ServerCallStreamObserver<RingsView>) answer;
        observer.setOnReadyHandler(() -> runtime.ringWatchers().ready(observer));
        observer.setOnCancelHandler(() -> {
            // As for scores.
        });
        follow(
                answer,
                TrustInput.AskRings::new,
                rings -> runtime.ringWatchers().add(observer, TrustProtos.toProto(rings)));
    }

    @Override
    public void explain(ExplainRequest request, StreamObserver<TrustExplanation> answer) {
        switch (NodeId.decode(request.getNodeId().toByteArray())) {
            case Decoded.Refused<NodeId>(String code, String detail) -> invalid(answer, detail);
            case Decoded.Ok<NodeId>(NodeId node) ->
                this.<Explanation>ask(
                        answer,
                        ask -> new TrustInput.AskExplanation(node, ask),
                        explanation -> complete(answer, TrustProtos.toProto(explanation)));
        }
    }

    @Override
    public void report(PeerReportRequest request, StreamObserver<TrustExplanation> answer) {
        switch (NodeId.decode(request.getNodeId().toByteArray())
                .then(node -> PeerReport.check(node, request.getReason()))) {
            case Decoded.Refused<PeerReport>(String _, String detail) -> invalid(answer, detail);
            case Decoded.Ok<PeerReport>(PeerReport report) ->
                this.<Explanation>ask(
                        answer,
                        ask -> new TrustInput.Reported(report, ask),
                        explanation -> complete(answer, TrustProtos.toProto(explanation)));
        }
    }

    @Override
    public void withdrawReports(ExplainRequest request, StreamObserver<Empty> answer) {
        switch (NodeId.decode(request.getNodeId().toByteArray())) {
            case Decoded.Refused<NodeId>(String _, String detail) -> invalid(answer, detail);
            case Decoded.Ok<NodeId>(NodeId node) ->
                this.<NodeId>ask(
                        answer,
                        ask -> new TrustInput.ReportsWithdrawn(node, ask),
                        _ -> complete(answer, Empty.getDefaultInstance()));
        }
    }

    @Override
    public void status(Empty request, StreamObserver<LayerStatus> answer) {
        complete(answer, runtime.status());
    }

    private <A> void ask(StreamObserver<?> caller, Function<Ask<A>, TrustLayerInput> question, Consumer<A> answered) {
        runtime.ask(question, caller, answered);
    }

    /** The first view is handed over on the core's thread, so that no change falls between it and those that follow. */
    private <A> void follow(StreamObserver<?> caller, Function<Ask<A>, TrustLayerInput> question, Consumer<A> first) {
        this.<A>ask(
                caller,
                ask -> question.apply(view -> {
                    boolean waited = ask.answer(view);
                    if (waited) {
                        first.accept(view);
                    }
                    return waited;
                }),
                view -> {});
    }

    static <T> void complete(StreamObserver<T> answer, T value) {
        if (answer instanceof ServerCallStreamObserver<T> call && call.isCancelled()) {
            return;
        }
        answer.onNext(value);
        answer.onCompleted();
    }

    private static void invalid(StreamObserver<?> answer, String sentence) {
        answer.onError(Status.INVALID_ARGUMENT.withDescription(sentence).asRuntimeException());
    }

    static Status status(Throwable failure) {
        return failure instanceof BusyException || failure.getCause() instanceof BusyException
                ? Status.UNAVAILABLE.withDescription("trust is overloaded; try again")
                : Status.UNAVAILABLE.withDescription("trust does not answer; try again");
    }
}
