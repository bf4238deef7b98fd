package org.nonos.mesh.apps.sharing.zone.owner;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.Mailbox;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneEvent;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.DraftId;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.remote.Destination;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneConnection;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.apps.sharing.zone.store.PackStore;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneHead;

/** An {@link EarlyUpload} to one mirror. It holds a thread only while it has chunks to send. */
final class DraftSender {

    private static final int WINDOW = 24;
    private static final int PROOF_WINDOW = 8;
    private static final long DRAIN_MILLIS = 5 * Intervals.SECOND;

    final NodeId mirror;
    private final ZoneContext context;
    private final ZoneNetwork network;
    private final Isolation isolation;
    private final DraftId draft;
    private final Mailbox<Boolean> closed;

    /** Whoever sets it has the connection. It stays set once that is closed. */
    private final AtomicBoolean busy = new AtomicBoolean();

    private final AtomicBoolean proven = new AtomicBoolean();
    private final AtomicInteger confirmed = new AtomicInteger();
    private volatile boolean stopped;
    private @Nullable ZoneConnection connection;
    private int sent;

    DraftSender(ZoneContext context, ZoneNetwork network, Isolation isolation, NodeId mirror, DraftId draft) {
        this.context = context;
        this.network = network;
        this.isolation = isolation;
        this.mirror = mirror;
        this.draft = draft;
        this.closed = context.executor().newMailbox();
    }

    /** @param chunks empty for one that is not written yet */
    void resume(IntFunction<Optional<byte[]>> chunks) {
        if (busy.compareAndSet(false, true)) {
            context.executor().execute(() -> send(chunks));
        }
    }

    void stop() {
        stopped = true;
        if (busy.compareAndSet(false, true) && connection != null) {
            context.executor().execute(this::drain);
        }
    }

    private void send(IntFunction<Optional<byte[]>> chunks) {
        try {
            ZoneConnection open =
                    connection == null ? network.open(new Destination.Mirror(mirror), isolation) : connection;
            connection = open;
            for (Optional<byte[]> next = chunks.apply(sent); next.isPresent() && !stopped; next = chunks.apply(sent)) {
                open.send(List.of(new ZoneRequest.PutDraft(draft, sent++, next.get())));
                context.count(ZoneEvent.CHUNK_UPLOADED);
                // The first answer tells whether the mirror takes drafts.
                awaitAllBut(sent == 1 ? 0 : WINDOW);
            }
        } catch (IOException e) {
            close();
            return;
        }
        busy.set(false);
        if (stopped) {
            stop();
        }
    }

    private void awaitAllBut(int outstanding) throws IOException {
        while (sent - confirmed.get() > outstanding) {
            requireDone(Objects.requireNonNull(connection));
            confirmed.incrementAndGet();
        }
    }

    private void drain() {
        try {
            awaitAllBut(0);
        } catch (IOException e) {
            // What was confirmed still counts.
        } finally {
            close();
        }
    }

    private void close() {
        if (connection != null) {
            connection.close();
        }
        closed.put(true);
    }

    /** Gets the mirror's promise for the head, and sends the proofs of the confirmed chunks. Only the first call does anything. */
    void prove(ZoneHead head, Bytes32 pack, PackStore packs) {
        if (confirmed.get() == 0 || proven.getAndSet(true)) {
            return;
        }
        try (ZoneConnection proofs = network.open(new Destination.Mirror(mirror), isolation)) {
            List<Manifest> manifests = new ArrayList<>();
            for (Bytes32 each : head.packs()) {
                manifests.add(read(packs, each, 0).manifest());
            }
            if (proofs.ask(new ZoneRequest.Keep(head, ZoneRequest.Mode.UPLOAD, draft.ticket(), manifests))
                    instanceof ZoneReply.Stored) {
                closed.take(DRAIN_MILLIS);
                sendProofs(proofs, packs, pack, confirmed.get());
            }
        } catch (IOException e) {
            // The ordinary upload asks how far this got.
        }
    }

    private void sendProofs(ZoneConnection to, PackStore packs, Bytes32 pack, int chunks) throws IOException {
        int outstanding = 0;
        for (int next = 0; next < chunks; ) {
            ChunkId first = new ChunkId(pack, next);
            List<byte[]> proofs = new ArrayList<>();
            while (next < chunks && proofs.size() < ZoneRequest.ProveDraft.MAX_PROOFS) {
                proofs.add(Arrays.copyOf(read(packs, pack, next++).bytes(), PackChunk.PROOF_BYTES));
            }
            to.send(List.of(new ZoneRequest.ProveDraft(draft, first, proofs)));
            for (outstanding++; outstanding > (next < chunks ? PROOF_WINDOW : 0); outstanding--) {
                requireDone(to);
            }
        }
    }

    private PackChunk read(PackStore packs, Bytes32 pack, int index) throws IOException {
        return packs.read(draft.zone().hash(), new ChunkId(pack, index))
                .orElseThrow(() -> new IOException("a pack cannot be read"));
    }

    private static void requireDone(ZoneConnection from) throws IOException {
        if (!(from.receive() instanceof ZoneReply.Done)) {
            throw new IOException("the mirror refuses the draft");
        }
    }
}
