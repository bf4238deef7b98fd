package org.nonos.mesh.state.service.rpc;

import static org.nonos.mesh.state.service.rpc.StateRpc.reply;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import org.nonos.mesh.kit.local.ListParts;
import org.nonos.mesh.local.patch.HeldPatchView;
import org.nonos.mesh.local.patch.HeldPatchesView;
import org.nonos.mesh.local.patch.PatchCostView;
import org.nonos.mesh.local.patch.PatchRequest;
import org.nonos.mesh.local.patch.PatchWorkView;
import org.nonos.mesh.local.patch.PatchesGrpc;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.state.CapsulesRequest;
import org.nonos.mesh.local.state.CapsulesResponse;
import org.nonos.mesh.local.state.PageRequest;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.PatchName;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.service.publish.OwnPatches;
import org.nonos.mesh.state.service.publish.PatchJob;
import org.nonos.mesh.state.service.publish.PatchOrder;
import org.nonos.mesh.state.service.runtime.StateRuntime;

/** Serves the local calls with which the gateway has the patches of a release made. */
public final class PatchRpc extends PatchesGrpc.PatchesImplBase {
    private static final long WAIT_MILLIS = 1_000;

    private final StateRuntime runtime;

    public PatchRpc(StateRuntime runtime) {
        this.runtime = runtime;
    }

    @Override
    public void prepare(PatchRequest request, StreamObserver<PatchWorkView> answer) {
        reply(answer, () -> {
            try {
                return view(runtime.engine().patchQueue().prepare(order(request), WAIT_MILLIS));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw Status.CANCELLED.withDescription("The node is stopping.").asRuntimeException();
            }
        });
    }

    @Override
    public void current(Empty request, StreamObserver<PatchWorkView> answer) {
        reply(answer, () -> view(runtime.engine().patchQueue().current()));
    }

    @Override
    public void cost(PatchRequest request, StreamObserver<PatchCostView> answer) {
        reply(answer, () -> {
            OwnPatches.Cost cost = runtime.engine().ownPatches().cost(order(request));
            return PatchCostView.newBuilder()
                    .setUpdateBytes(cost.updateBytes())
                    .setFirstDownloadBytes(cost.firstDownloadBytes())
                    .setUnpatchedBytes(cost.unpatchedBytes())
                    .build();
        });
    }

    @Override
    public void held(Empty request, StreamObserver<HeldPatchesView> call) {
        StreamObserver<HeldPatchesView> answer = ListParts.sender(call);
        reply(answer, () -> {
            HeldPatchesView.Builder all = HeldPatchesView.newBuilder();
            runtime.engine().ownPatches().held().forEach((name, patch) -> all.addPatches(view(name, patch)));
            return all.build();
        });
    }

    @Override
    public void known(PageRequest request, StreamObserver<CapsulesResponse> call) {
        StreamObserver<CapsulesResponse> answer = ListParts.sender(call);
        CapsulesRequest page = CapsulesRequest.newBuilder()
                .setLimit(request.getLimit())
                .setCursor(request.getCursor())
                .build();
        reply(answer, () -> StateRpc.capsules(runtime.engine().core(), true, page));
    }

    private static HeldPatchView view(PatchName name, Manifest patch) {
        return HeldPatchView.newBuilder()
                .setCapsuleId(bytes(patch.capsuleId()))
                .setBase(name.base().map(PatchRpc::bytes).orElse(ByteString.EMPTY))
                .setTarget(bytes(name.target()))
                .setLength(patch.description().length())
                .build();
    }

    private static PatchWorkView view(PatchJob.Progress progress) {
        return PatchWorkView.newBuilder()
                .setFinished(progress.finished())
                .setQueued(progress.queued())
                .setDoneBytes(progress.doneBytes())
                .setTotalBytes(progress.totalBytes())
                .setProblem(progress.problem())
                .build();
    }

    private static PatchOrder order(PatchRequest request) {
        return new PatchOrder(
                Optional.of(request.getBase()).filter(it -> !it.isEmpty()).map(StateRpc::id),
                StateRpc.id(request.getTarget()),
                request.getUrgent(),
                request.getUpdateSuffices(),
                request.getBackground());
    }

    private static ByteString bytes(Bytes32 id) {
        return ByteString.copyFrom(id.toArray());
    }
}
