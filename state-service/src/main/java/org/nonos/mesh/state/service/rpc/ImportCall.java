package org.nonos.mesh.state.service.rpc;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.kit.local.LayerRefusal;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.local.state.CapsuleView;
import org.nonos.mesh.local.state.ImportPart;
import org.nonos.mesh.protocol.air.Cargo;
import org.nonos.mesh.protocol.capsule.AccessKey;
import org.nonos.mesh.protocol.capsule.CapsuleDescription;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.api.CapsuleInfo;
import org.nonos.mesh.state.api.ImportSubject;
import org.nonos.mesh.state.api.ImportTerms;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.service.call.StateViews;
import org.nonos.mesh.state.service.publish.Publication;
import org.nonos.mesh.state.service.publish.Publisher;
import org.nonos.mesh.state.service.runtime.StateEngine;
import org.nonos.mesh.state.service.storage.DiskTrouble;

/**
 * Takes one capsule from outside the mesh over the local API: its records, and then its bytes. The next part is read when this one is
 * written. The core hears of the capsule only when all of its content has matched the manifest, so a broken import leaves nothing behind.
 */
final class ImportCall implements StreamObserver<ImportPart> {

    private final Supplier<StateEngine> engine;
    private final StreamObserver<CapsuleView> answer;
    private final MessageDigest contentDigest = Hashes.newSha256();
    private @Nullable Arrival arrival;
    private boolean over;

    /** @param draft is empty if the capsule is here already */
    private record Arrival(
            StateEngine engine,
            Manifest manifest,
            List<byte[]> receipts,
            ImportTerms terms,
            Optional<Publication> draft) {}

    private interface Step {
        void run() throws IOException, InterruptedException;
    }

    ImportCall(Supplier<StateEngine> engine, StreamObserver<CapsuleView> answer) {
        this.engine = engine;
        this.answer = answer;
    }

    @Override
    public synchronized void onNext(ImportPart part) {
        attempt(() -> {
            if (arrival == null) {
                arrival = begin(engine.get(), part);
            }
            if (arrival.draft().isPresent()) {
                Publication draft = arrival.draft().get();
                if (part.getData().size() > arrival.manifest().description().length() - draft.length()) {
                    throw notAsSigned();
                }
                contentDigest.update(part.getData().asReadOnlyByteBuffer());
                draft.add(part.getData().asReadOnlyByteBuffer());
                draft.awaitClient(this::endPaused);
            }
        });
    }

    private static Arrival begin(StateEngine running, ImportPart first) throws IOException {
        ImportSubject subject = running.core()
                .request(ask -> new StateInput.InspectImport(
                        first.getRecords().getSignedManifest().toByteArray(), ask));
        Manifest manifest = subject.manifest();

        List<byte[]> receipts = first.getRecords().getReceiptsList().stream()
                .limit(Cargo.MAX_RECEIPTS)
                .map(ByteString::toByteArray)
                .toList();
        ImportTerms terms = new ImportTerms(
                first.getClaimed(),
                !first.getUnlisted(),
                Optional.of(first.getAccessKey())
                        .filter(key -> key.size() == Bytes32.LENGTH)
                        .map(key -> new AccessKey(Bytes32.of(key.toByteArray()))));
        CapsuleDescription capsule = manifest.description();
        return new Arrival(
                running,
                manifest,
                receipts,
                terms,
                subject.held()
                        ? Optional.empty()
                        : Optional.of(running.publisher().draft(capsule.coding(), capsule.length())));
    }

    private synchronized void endPaused() {
        attempt(() -> {
            throw LayerRefusal.noFreePlace(
                    "The upload paused while others were waiting, so nothing was stored. Send it again.");
        });
    }

    @Override
    public synchronized void onError(Throwable error) {
        leave();
    }

    @Override
    public synchronized void onCompleted() {
        attempt(() -> {
            if (arrival == null) {
                throw invalid("The import has neither a manifest nor content.");
            }
            CapsuleInfo stored = store(arrival);
            leave();
            answer.onNext(StateViews.capsule(stored));
            answer.onCompleted();
        });
    }

    private CapsuleInfo store(Arrival whole) throws IOException, InterruptedException {
        Manifest manifest = whole.manifest();
        if (whole.draft().isEmpty()) {
            CapsuleInfo known = expect(whole);
            if (!known.held()) {
                throw Status.ABORTED
                        .withDescription("This node's copy was deleted during the import. Send the capsule again.")
                        .asRuntimeException();
            }
            return known;
        }
        Publication draft = whole.draft().get();
        List<List<Bytes32>> generations = draft.finish();
        if (draft.length() != manifest.description().length() || !manifest.describes(generations)) {
            throw notAsSigned();
        }
        CapsuleInfo known = expect(whole);
        if (known.held()) {
            return known;
        }
        draft.become(manifest.capsuleId());
        Bytes32 contentHash = Bytes32.of(contentDigest.digest());
        return whole.engine()
                .core()
                .request(
                        ask -> new StateInput.Import(manifest, generations, contentHash, whole.terms(), ask),
                        Publisher.commitMillis(generations.size()));
    }

    private static CapsuleInfo expect(Arrival whole) {
        return whole.engine()
                .core()
                .request(ask -> new StateInput.ExpectImport(whole.manifest(), whole.receipts(), whole.terms(), ask));
    }

    private void attempt(Step step) {
        if (over) {
            return;
        }
        try {
            step.run();
        } catch (StatusRuntimeException e) {
            fail(e);
        } catch (IOException e) {
            fail(DiskTrouble.refusal(e));
        } catch (StoreException e) {
            fail(DiskTrouble.refusal(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            fail(Status.UNAVAILABLE.withDescription("The node is stopping.").asRuntimeException());
        } catch (RuntimeException e) {
            leave();
            throw e;
        }
    }

    private void fail(StatusRuntimeException error) {
        leave();
        answer.onError(error);
    }

    private void leave() {
        if (!over && arrival != null) {
            arrival.draft().ifPresent(arrival.engine().publisher()::end);
        }
        over = true;
    }

    private static StatusRuntimeException notAsSigned() {
        return invalid("Its content is not what its publisher has signed.");
    }

    private static StatusRuntimeException invalid(String sentence) {
        return Status.INVALID_ARGUMENT.withDescription(sentence).asRuntimeException();
    }
}
