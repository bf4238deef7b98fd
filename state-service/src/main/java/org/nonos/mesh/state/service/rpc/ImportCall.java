package org.nonos.mesh.state.service.rpc;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import org.nonos.mesh.local.state.CapsuleView;
import org.nonos.mesh.local.state.CarriedRecords;
import org.nonos.mesh.local.state.ImportPart;
import org.nonos.mesh.protocol.air.Cargo;
import org.nonos.mesh.protocol.air.ObjectHead;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.api.CapsuleInfo;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.service.call.StateViews;
import org.nonos.mesh.state.service.publish.Publication;
import org.nonos.mesh.state.service.runtime.StateEngine;
import org.nonos.mesh.state.service.storage.DiskTrouble;

/** One capsule from outside the mesh over the local API. It is gathered in memory, since the air carries only small ones. */
final class ImportCall implements StreamObserver<ImportPart> {

    private final Supplier<StateEngine> engine;
    private final StreamObserver<CapsuleView> answer;
    private CarriedRecords records = CarriedRecords.getDefaultInstance();
    private ByteString content = ByteString.EMPTY;

    ImportCall(Supplier<StateEngine> engine, StreamObserver<CapsuleView> answer) {
        this.engine = engine;
        this.answer = answer;
    }

    @Override
    public void onNext(ImportPart part) {
        records = part.hasRecords() ? part.getRecords() : records;
        content = content.size() > ObjectHead.MAX_LENGTH ? content : content.concat(part.getData());
    }

    @Override
    public void onError(Throwable error) {
        // Nothing was written yet.
    }

    @Override
    public void onCompleted() {
        try {
            answer.onNext(StateViews.capsule(store(engine.get())));
            answer.onCompleted();
        } catch (StatusRuntimeException e) {
            answer.onError(e);
        } catch (IOException e) {
            answer.onError(DiskTrouble.refusal(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            answer.onError(
                    Status.UNAVAILABLE.withDescription("The node is stopping.").asRuntimeException());
        }
    }

    private CapsuleInfo store(StateEngine running) throws IOException, InterruptedException {
        List<byte[]> receipts = records.getReceiptsList().stream()
                .limit(Cargo.MAX_RECEIPTS)
                .map(ByteString::toByteArray)
                .toList();
        CapsuleInfo known = running.core()
                .request(ask ->
                        new StateInput.ExpectImport(records.getSignedManifest().toByteArray(), receipts, ask));
        if (known.held()) {
            return known;
        }
        Manifest manifest = known.manifest();
        Publication draft = running.publisher().draft(manifest.description().coding(), content.size());
        try {
            draft.add(content.asReadOnlyByteBuffer());
            List<List<Bytes32>> generations = draft.finish();
            if (draft.length() != manifest.description().length() || !manifest.describes(generations)) {
                throw Status.INVALID_ARGUMENT
                        .withDescription("Its content is not what its publisher has signed.")
                        .asRuntimeException();
            }
            draft.become(manifest.capsuleId());
            Bytes32 contentHash = Hashes.sha256(content.toByteArray());
            return running.core().request(ask -> new StateInput.Import(manifest, generations, contentHash, ask));
        } finally {
            running.publisher().end(draft);
        }
    }
}
