package org.nonos.mesh.state.service.rpc;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.kit.local.LayerRefusal;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.local.state.PublishHeader;
import org.nonos.mesh.local.state.PublishPart;
import org.nonos.mesh.local.state.PublishedCapsule;
import org.nonos.mesh.proof.attached.AttachedProof;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.state.service.call.StateViews;
import org.nonos.mesh.state.service.health.StateMetrics;
import org.nonos.mesh.state.service.publish.Publication;
import org.nonos.mesh.state.service.publish.Publisher;
import org.nonos.mesh.state.service.storage.DiskTrouble;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One publication over the local API: a header, then bytes. The next part is read when this one is written. */
final class PublishCall implements StreamObserver<PublishPart> {

    private static final Logger LOG = LoggerFactory.getLogger(PublishCall.class);

    private final Publisher publisher;
    private final StateMetrics metrics;
    private final StreamObserver<PublishedCapsule> answer;
    private final long startNanos = System.nanoTime();
    private final Deltas deltas;
    private @Nullable Publication publication;
    private DeltaUpload.Sink input = this::store;
    private String name = "";
    private String version = "";
    private long announcedBytes;
    private boolean over;

    /** Prepares an upload that copies from the header's base. */
    @FunctionalInterface
    interface Deltas {
        DeltaUpload begin(PublishHeader header, DeltaUpload.Sink sink);
    }

    PublishCall(Publisher publisher, Deltas deltas, StateMetrics metrics, StreamObserver<PublishedCapsule> answer) {
        this.deltas = deltas;
        this.publisher = publisher;
        this.metrics = metrics;
        this.answer = answer;
    }

    @Override
    public synchronized void onNext(PublishPart part) {
        if (over) {
            return;
        }
        attempt(() -> {
            Publication running = publication;
            if (running == null) {
                if (!part.hasHeader()) {
                    throw Status.INVALID_ARGUMENT
                            .withDescription("The first part of a publication carries its name and version.")
                            .asRuntimeException();
                }
                name = part.getHeader().getName();
                version = part.getHeader().getVersion();
                announcedBytes = Math.max(0, part.getHeader().getLength());
                running = publisher.begin(name, version, coding(part.getHeader()), announcedBytes);
                publication = running;
                running.setPrivate(part.getHeader().getIsPrivate());
                if (!part.getHeader().getProof().isEmpty()) {
                    running.attach(proof(part.getHeader()));
                }
                if (!part.getHeader().getBase().isEmpty()) {
                    input = deltas.begin(part.getHeader(), this::store)::add;
                }
            }
            input.add(part.getData().asReadOnlyByteBuffer());
            running.awaitClient(this::endPaused);
        });
    }

    private synchronized void endPaused() {
        if (!over) {
            fail(LayerRefusal.noFreePlace(
                    "The upload paused while others were waiting, so nothing was published. Send it again."));
        }
    }

    private void store(ByteBuffer bytes) throws IOException, InterruptedException {
        Objects.requireNonNull(publication).add(bytes).ifPresent(problem -> {
            throw Status.INVALID_ARGUMENT.withDescription(problem).asRuntimeException();
        });
    }

    @Override
    public synchronized void onCompleted() {
        Publication running = publication;
        if (over) {
            return;
        }
        attempt(() -> {
            if (running == null) {
                throw Status.INVALID_ARGUMENT
                        .withDescription("The publication has neither name nor content.")
                        .asRuntimeException();
            }
            if (announcedBytes != 0 && running.length() != announcedBytes) {
                throw Status.INVALID_ARGUMENT
                        .withDescription("The upload has " + Plurals.count(running.length(), "byte") + " where "
                                + Plurals.count(announcedBytes, "was", "were")
                                + " announced, so nothing was published. Send it again.")
                        .asRuntimeException();
            }
            Publisher.Published published = publisher.finish(name, version, running);
            metrics.publish().record(Duration.ofNanos(System.nanoTime() - startNanos));
            leave();
            answer.onNext(PublishedCapsule.newBuilder()
                    .setCapsule(StateViews.capsule(published.capsule()))
                    .setReceipt(StateViews.receipt(published.receipt()))
                    .build());
            answer.onCompleted();
        });
    }

    @Override
    public synchronized void onError(Throwable error) {
        leave();
    }

    private void attempt(Step step) {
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
            fail(Status.CANCELLED.withDescription("The node is stopping.").asRuntimeException());
        } catch (RuntimeException e) {
            LOG.error("a publication failed", e);
            fail(Status.INTERNAL
                    .withDescription("The capsule could not be published; the node's log says more.")
                    .asRuntimeException());
        }
    }

    private void fail(StatusRuntimeException error) {
        leave();
        answer.onError(error);
    }

    private void leave() {
        if (!over && publication != null) {
            publisher.end(publication);
        }
        over = true;
    }

    private static AttachedProof proof(PublishHeader header) {
        return AttachedProof.decode(header.getProof().toByteArray())
                .asOptional()
                .orElseThrow(() -> Status.INVALID_ARGUMENT
                        .withDescription("The attached proof is malformed.")
                        .asRuntimeException());
    }

    private static Coding coding(PublishHeader header) {
        int dataShards = header.getDataShards() == 0 ? Coding.FOUR_PLUS_TWO.dataShards() : header.getDataShards();
        return Coding.ofDataShards(dataShards)
                .orElseThrow(() -> Status.INVALID_ARGUMENT
                        .withDescription("A capsule must be encoded with 4 or 6 data shards, not " + dataShards + ".")
                        .asRuntimeException());
    }

    private interface Step {
        void run() throws IOException, InterruptedException;
    }
}
