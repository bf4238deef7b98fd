package org.nonos.mesh.state.service.publish;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.PatchName;
import org.nonos.mesh.state.api.CapsuleInfo;
import org.nonos.mesh.state.api.PatchSavings;
import org.nonos.mesh.state.patch.PatchEncoder;
import org.nonos.mesh.state.patch.RandomBytes;
import org.nonos.mesh.state.service.storage.ContentStore;
import org.nonos.mesh.state.service.storage.PatchInput;

/**
 * Encodes and publishes the two patches of a move. The update comes first, because it deserves scarce room and time more. Both stay
 * drafts until the end, so a cancellation or a crash during the encoding leaves nothing.
 */
public final class PatchMaker implements PatchQueue.Worker {
    static final String NO_ROOM =
            "The node has no free room for it. Remove capsules, free disk space, or raise mesh.state.storage.quota-bytes.";
    static final String TOO_SLOW = "An undo does not wait for a long encoding.";

    private static final int MAX_USELESS = 1_024;

    /** A capsule is assumed to shrink this far if its predecessor has not been compressed. */
    private static final double CAUTIOUS_RATIO = 1.0 / 16;

    /** An undo does not even try to encode more than this. */
    private static final long MAX_URGENT_BYTES = 256L << 20;

    private final OwnPatches own;
    private final Publisher publisher;
    private final ContentStore content;

    /** These patches have turned out to save too little, so a repeated order does not encode them again. */
    private final Map<PatchName, Boolean> useless = Collections.synchronizedMap(new BoundedMap<>(MAX_USELESS));

    /**
     * @param base is present if the update has yet to be encoded
     * @param compressedBytes is the length of a first download, and is empty if that patch has yet to be encoded
     */
    private record Needs(Manifest target, Optional<Manifest> base, Optional<Long> compressedBytes) {
        long length() {
            return target.description().length();
        }

        long updateWorkBytes() {
            return base.isPresent() ? length() : 0;
        }

        long workBytes() {
            return updateWorkBytes() + (compressedBytes.isEmpty() ? length() : 0);
        }
    }

    public PatchMaker(OwnPatches own, Publisher publisher, ContentStore content) {
        this.own = own;
        this.publisher = publisher;
        this.content = content;
    }

    @Override
    public boolean hasWork(PatchOrder order) {
        return needs(order).isPresent();
    }

    private Optional<Needs> needs(PatchOrder order) {
        return own.publication(order.target())
                .filter(it -> PatchSavings.maxPatchBytes(it.description().layout()) > 0)
                .flatMap(it -> needs(order, it, own.held()))
                .filter(it -> it.workBytes() > 0);
    }

    private Optional<Needs> needs(PatchOrder order, Manifest target, Map<PatchName, Manifest> held) {
        if (order.updateSuffices() && order.base().isPresent() && held.containsKey(order.update())) {
            return Optional.empty();
        }
        boolean updateSettled = held.containsKey(order.update()) || useless.containsKey(order.update());
        Manifest first = useless.containsKey(order.firstDownload()) ? target : held.get(order.firstDownload());
        return Optional.of(new Needs(
                target,
                order.base()
                        .filter(_ -> !updateSettled)
                        .flatMap(own::publication)
                        // The name of a public patch would reveal the id of its private base.
                        .filter(base -> target.isPrivate() || !base.isPrivate()),
                Optional.ofNullable(first).map(it -> it.description().length())));
    }

    @Override
    public Optional<String> make(PatchJob job) throws IOException, InterruptedException {
        Optional<Needs> needs = needs(job.order());
        if (needs.isEmpty()) {
            return Optional.empty();
        }
        if (job.order().urgent() && needs.get().length() > MAX_URGENT_BYTES) {
            return Optional.of(TOO_SLOW);
        }
        try (PatchInput target = PatchInput.open(content, job.order().target(), job::requireWanted)) {
            return new Attempt(job, needs.get(), target).run();
        }
    }

    private final class Attempt {
        private final PatchJob job;
        private final Needs needs;
        private final PatchInput target;
        private Optional<String> problem = Optional.empty();

        Attempt(PatchJob job, Needs needs, PatchInput target) {
            this.job = job;
            this.needs = needs;
            this.target = target;
        }

        /** The name of an update links two capsules in public, so it is published only if their contents show that link anyway. */
        Optional<String> run() throws IOException, InterruptedException {
            try (PatchDraft update = draft()) {
                boolean encoded =
                        needs.base().isPresent() && encodeUpdate(needs.base().get(), update);
                if (encoded
                        && job.order().updateSuffices()
                        && update.length() <= smallUpdateBytes(needs.base().orElseThrow())) {
                    publish(job.order().update(), update);
                    return problem;
                }
                long compressedBytes = needs.compressedBytes().isPresent()
                        ? needs.compressedBytes().get()
                        : makeFirstDownload();
                if (encoded && PatchSavings.saves(update.length(), compressedBytes)) {
                    publish(job.order().update(), update);
                } else if (needs.base().isPresent() && !job.isLate()) {
                    useless.put(job.order().update(), true);
                }
            }
            return problem;
        }

        /** Returns a length below which an update clearly beats the first download, judging by how well the base has shrunk. */
        private long smallUpdateBytes(Manifest base) {
            PatchName earlier = new PatchName(Optional.empty(), base.capsuleId());
            Manifest compressed =
                    useless.containsKey(earlier) ? base : own.held().get(earlier);
            double ratio = compressed == null
                    ? CAUTIOUS_RATIO
                    : (double) compressed.description().length()
                            / base.description().length();
            return (long) (ratio * needs.length() / 4);
        }

        private boolean encodeUpdate(Manifest from, PatchDraft draft) throws IOException, InterruptedException {
            try (PatchInput base = PatchInput.open(content, from.capsuleId(), job::requireWanted)) {
                return encode(base, draft, 0);
            }
        }

        /** Returns the length of a first download, or a lower bound of it if an undo has run out of time. */
        private long makeFirstDownload() throws IOException, InterruptedException {
            PatchDraft draft = draft();
            try (draft) {
                if (!encode(RandomBytes.EMPTY, draft, needs.updateWorkBytes())) {
                    useless.put(job.order().firstDownload(), true);
                    return needs.length();
                }
                publish(job.order().firstDownload(), draft);
            } catch (CancellationException e) {
                if (!job.isLate()) {
                    throw e;
                }
                problem = Optional.of(TOO_SLOW);
            }
            return draft.length();
        }

        private PatchDraft draft() throws IOException {
            return new PatchDraft(
                    publisher.draftPatch(needs.target().description().coding()), content.room());
        }

        /** Returns false if the patch saves too little, and then frees its room at once. */
        private boolean encode(RandomBytes base, PatchDraft draft, long doneBytes)
                throws IOException, InterruptedException {
            job.advance(doneBytes, needs.workBytes());
            long maxBytes =
                    PatchSavings.maxPatchBytes(needs.target().description().layout());
            OutputStream out = new BufferedOutputStream(draft);
            if (!PatchEncoder.encode(
                    base, target, maxBytes, out, bytes -> job.advance(doneBytes + bytes, needs.workBytes()))) {
                draft.close();
                return false;
            }
            out.flush();
            draft.finish();
            return true;
        }

        /** The operator may remove or deny the target at any moment, and its patch must not outlive it. */
        private void publish(PatchName name, PatchDraft draft) throws IOException, InterruptedException {
            Optional<Publication> whole = draft.finish();
            if (whole.isEmpty()) {
                problem = Optional.of(NO_ROOM);
            } else if (own.publication(name.target()).isPresent()) {
                whole.get().setPrivate(needs.target().isPrivate());
                CapsuleInfo patch = publisher
                        .finish(name.name(), name.version(), whole.get())
                        .capsule();
                if (own.publication(name.target()).isEmpty()) {
                    own.remove(patch.manifest().capsuleId());
                }
            }
        }
    }
}
