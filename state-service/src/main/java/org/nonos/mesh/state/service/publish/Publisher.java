package org.nonos.mesh.state.service.publish;

import io.grpc.Status;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.nonos.mesh.kit.local.LayerRefusal;
import org.nonos.mesh.proof.ReceiptKind;
import org.nonos.mesh.proof.attached.ProvedReceipt;
import org.nonos.mesh.protocol.capsule.CapsuleDescription;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.PatchName;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.capsule.ShardTree;
import org.nonos.mesh.protocol.capsule.WithdrawalName;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.CapsuleInfo;
import org.nonos.mesh.state.api.Limits;
import org.nonos.mesh.state.api.RootsInfo;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.Timing;
import org.nonos.mesh.state.receipt.ReceiptFacts;
import org.nonos.mesh.state.service.call.CoreCalls;
import org.nonos.mesh.state.service.health.StateMetrics;
import org.nonos.mesh.state.service.receipt.ReceiptService;
import org.nonos.mesh.state.service.storage.ContentStore;
import org.nonos.mesh.state.service.storage.DiskTrouble;
import org.nonos.mesh.state.service.storage.NoRoomException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes capsules. Order is all: content durable, manifest signed, receipt proven, records durable, and only then
 * the acknowledgement. A crash before it leaves content that nothing names; a crash after it loses nothing.
 */
public final class Publisher implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Publisher.class);
    private static final long COMMIT_MILLIS = 10_000;

    /** The commit stores a row for each generation, and 20 GB have 76,000 of them. */
    private static final long COMMIT_MILLIS_PER_GENERATION = 2;

    private final Signer signer;
    private final ReceiptService receipts;
    private final ContentStore content;
    private final StateMetrics metrics;
    private final CoreCalls core;
    private final Timing timing;
    private final long maxBytes;
    private final PublishPlaces places;
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("mesh-state-publish-", 0).factory());

    public Publisher(
            Signer signer,
            ReceiptService receipts,
            ContentStore content,
            StateMetrics metrics,
            CoreCalls core,
            Timing timing,
            Limits limits) {
        this.signer = signer;
        this.receipts = receipts;
        this.content = content;
        this.metrics = metrics;
        this.core = core;
        this.timing = timing;
        this.maxBytes = limits.maxCapsuleBytes();
        this.places = new PublishPlaces(limits.maxPublishes(), Publication::steadyMillis);
    }

    /** A published capsule with its receipt. */
    public record Published(CapsuleInfo capsule, ReceiptFacts receipt) {}

    /** As {@link #begin(String, String, Coding, long)}, for a length that is not known. */
    public Publication begin(String name, String version, Coding coding) throws IOException {
        return begin(name, version, coding, 0);
    }

    /**
     * @param length of the content in bytes, or 0
     * @throws NoRoomException when the disk has no room for it
     * @throws StatusRuntimeException with one sentence when the capsule cannot be published at all
     */
    public Publication begin(String name, String version, Coding coding, long length) throws IOException {
        Optional<String> problem = CapsuleDescription.textProblem(name, version);
        if (problem.isPresent()) {
            throw Status.INVALID_ARGUMENT.withDescription(problem.get()).asRuntimeException();
        }

        if (PatchName.of(name, version).isPresent()) {
            throw Status.INVALID_ARGUMENT
                    .withDescription(
                            "This name and version would mark the capsule as a patch, which only the node itself makes. Choose another name.")
                    .asRuntimeException();
        }
        if (WithdrawalName.targetOf(name, version).isPresent()) {
            throw Status.INVALID_ARGUMENT
                    .withDescription(
                            "This name and version would withdraw another capsule, which only mesh capsule withdraw does. Choose another name.")
                    .asRuntimeException();
        }
        if (receipts.problem().isPresent()) {
            throw LayerRefusal.conflict(
                    LayerRefusal.CANNOT_PROVE,
                    "This node cannot make receipts: " + receipts.problem().get());
        }
        return draft(coding, length);
    }

    /** @throws StatusRuntimeException with one sentence when {@link #draft} would refuse this length now */
    public void makeRoom(long length) {
        refuseTooLong(length);
        reclaimRoom(length);
        try {
            content.room().require(length);
        } catch (NoRoomException e) {
            throw DiskTrouble.refusal(e);
        }
    }

    private void refuseTooLong(long length) {
        if (length > maxBytes) {
            throw Status.INVALID_ARGUMENT
                    .withDescription(Publication.tooLong(maxBytes))
                    .asRuntimeException();
        }
    }

    /** Takes content, this node's own or another's. */
    public Publication draft(Coding coding, long length) throws IOException {
        refuseTooLong(length);
        takePlace();
        reclaimRoom(length);
        boolean begun = false;
        try {
            Publication publication = new Publication(content.draft(length), metrics, threads, coding, maxBytes);
            places.occupy(publication);
            begun = true;
            return publication;
        } finally {
            if (!begun) {
                places.giveBack();
            }
        }
    }

    private void takePlace() {
        try {
            if (!places.take()) {
                throw LayerRefusal.noFreePlace(
                        "This node has reached its limit of simultaneous publications. Try again when one has finished.");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Status.CANCELLED.withDescription("The node is stopping.").asRuntimeException();
        }
    }

    /** Space that a paused upload has only announced must neither refuse another upload nor make it evict a capsule. */
    private void reclaimRoom(long length) {
        if (Math.max(length, ShardLayout.CHUNK_BYTES) > content.room().leftBytes()) {
            places.dropPausedReservations();
        }
    }

    /** Takes a patch or a withdrawal, which occupies none of the places for uploads. The caller closes it. */
    Publication draftPatch(Coding coding) throws IOException {
        return new Publication(content.draft(), metrics, threads, coding, maxBytes);
    }

    /** Must follow every {@link #begin} and {@link #draft}, however it ended. */
    public void end(Publication publication) {
        try (publication) {
            places.leave(publication);
        } catch (IOException e) {
            LOG.debug("a draft is left for the next start to remove", e);
        }
    }

    /** @throws StatusRuntimeException with one sentence; then nothing was published */
    public Published finish(String name, String version, Publication publication)
            throws IOException, InterruptedException {
        List<List<Bytes32>> generations = publication.finish();
        if (generations.isEmpty()) {
            throw Status.INVALID_ARGUMENT
                    .withDescription("A capsule needs at least one byte of content.")
                    .asRuntimeException();
        }
        if (publication.contradictsProof()) {
            throw Status.INVALID_ARGUMENT
                    .withDescription(
                            "The proof is about other bytes than those that were sent, so nothing was published. Publish the file for which the proof was made.")
                    .asRuntimeException();
        }
        try {
            return acknowledge(name, version, publication, generations);
        } catch (Signer.SigningUnavailableException e) {
            throw Status.UNAVAILABLE
                    .withDescription("The gateway does not answer, so nothing can be signed; publish again.")
                    .withCause(e)
                    .asRuntimeException();
        }
    }

    /**
     * Publishes the small capsule whose manifest tells all holders to stop serving this one.
     *
     * @throws StatusRuntimeException with one sentence; then nothing was withdrawn
     */
    public void withdraw(CapsuleInfo capsule) {
        Manifest target = capsule.manifest();
        if (!target.description().publisher().equals(signer.nodeId())) {
            throw LayerRefusal.conflict(
                    LayerRefusal.NOT_OWN_CAPSULE,
                    "Only the node that has published a capsule can withdraw it. To refuse the capsule on this node, use mesh deny.");
        }
        if (PatchName.isPatch(target) || WithdrawalName.of(target.description()).isPresent()) {
            throw LayerRefusal.conflict(
                    LayerRefusal.NOT_APPLICABLE,
                    "A patch is withdrawn with its release, and a withdrawal cannot be taken back.");
        }
        if (capsule.withdrawn()) {
            return;
        }
        try (Publication publication = draftPatch(Coding.FOUR_PLUS_TWO)) {
            publication.add(ByteBuffer.wrap(target.capsuleId().toArray()));
            finish(WithdrawalName.NAME, target.capsuleId().hex(), publication);
        } catch (IOException e) {
            throw DiskTrouble.refusal(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Status.CANCELLED.withDescription("The node is stopping.").asRuntimeException();
        }
    }

    private Published acknowledge(String name, String version, Publication publication, List<List<Bytes32>> generations)
            throws IOException {
        RootsInfo roots = core.ask(StateInput.AskRoots::new);
        long cycle = roots.roots().cycle();
        CapsuleDescription description = new CapsuleDescription(
                signer.nodeId(),
                cycle,
                publication.length(),
                publication.coding(),
                new ShardTree(generations.stream().map(ShardTree::leaf).toList()).root(),
                publication.proof().isPresent()
                        ? List.of(ReceiptKind.PUBLISHED.wireNumber(), ReceiptKind.PROVED.wireNumber())
                        : List.of(ReceiptKind.PUBLISHED.wireNumber()),
                name,
                version,
                publication.isPrivate());
        Manifest manifest = Manifest.sign(description, signer);
        Optional<ProvedReceipt> proof =
                publication.proof().map(attached -> ProvedReceipt.sign(manifest, attached, signer));
        if (proof.flatMap(signed -> signed.verify(manifest)).isPresent()) {
            throw Status.INVALID_ARGUMENT
                    .withDescription("The proof does not hold, so nothing was published.")
                    .asRuntimeException();
        }
        ReceiptFacts receipt = receipts.issue(ReceiptKind.PUBLISHED, manifest.capsuleId(), cycle, roots.anchor())
                .orElseThrow(() -> LayerRefusal.conflict(
                        LayerRefusal.CANNOT_PROVE,
                        "This node cannot make receipts yet. Try again when it has finished starting."));
        publication.become(manifest.capsuleId());
        Holder holder = Holder.sign(manifest.capsuleId(), cycle, cycle + timing.holderLeaseCycles(), signer);
        CapsuleInfo published = core.request(
                ask -> new StateInput.Publish(manifest, generations, receipt, holder, proof, ask),
                commitMillis(generations.size()));
        return new Published(published, receipt);
    }

    /** Returns how long the core may take to store the records of a capsule with this many generations. */
    public static long commitMillis(int generations) {
        return COMMIT_MILLIS + COMMIT_MILLIS_PER_GENERATION * generations;
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
