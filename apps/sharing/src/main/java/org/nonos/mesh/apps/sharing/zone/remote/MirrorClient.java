package org.nonos.mesh.apps.sharing.zone.remote;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneEvent;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.ChunkVerifier;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.store.PackStore;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneHead;

/** Brings a version whose packs are in a local store to mirrors, and checks that they can serve it. */
public record MirrorClient(
        ZoneContext context, ZoneNetwork network, Isolation isolation, PackStore packs, ZoneHead head) {
    private static final int LEGS = 3;

    /** A shorter upload ends before further circuits would help, and is shown to one guard only. */
    private static final int MIN_CHUNKS_FOR_LEGS = 32;

    private static final int MIN_PROGRESS_CHUNKS = 48;

    /** Circuits end after ten minutes, so an upload reconnects for as long as it gets further. */
    private static final int MAX_ROUNDS_WITHOUT_PROGRESS = 3;

    private static final long PROBE_MILLIS = 9 * Intervals.SECOND;

    /** How a mirror answered the request to store. */
    public enum Result {
        COMPLETE,
        FETCHING,
        /** The quota is used up. */
        FULL,
        /** The mirror cannot write to its disk. */
        STORAGE_FAILED,
        REFUSED,
        UNREACHABLE,
        /** The sender's gate has ended the upload. */
        STOPPED
    }

    /** How a mirror answered an audit. */
    public enum Verdict {
        PASSED,
        SILENT,
        FAILED
    }

    /** Is told how much the mirror has confirmed. */
    @FunctionalInterface
    public interface Progress {
        void sent(long bytes, long totalBytes);
    }

    /** @throws ZoneFailure if the local copy is damaged */
    public Result keep(NodeId mirror, ZoneRequest.Mode mode, byte[] ticket, Progress progress) {
        return keep(mirror, mode, ticket, progress, _ -> true);
    }

    /** @param gate is asked before each chunk is sent, possibly by several threads, and stops the upload by returning false */
    public Result keep(
            NodeId mirror, ZoneRequest.Mode mode, byte[] ticket, Progress progress, Predicate<ChunkId> gate) {
        List<Manifest> manifests = head.packs().stream()
                .map(pack -> read(new ChunkId(pack, 0)).manifest())
                .toList();
        List<Integer> sizes =
                manifests.stream().map(it -> it.description().layout().chunks()).toList();
        long leastMissing = Long.MAX_VALUE;
        long total = 0;
        boolean inOrder = false;
        for (int rounds = 1; rounds > 0; rounds--) {
            try (ZoneConnection connection = network.open(new Destination.Mirror(mirror), isolation)) {
                ZoneReply reply = connection.ask(new ZoneRequest.Keep(head, mode, ticket, manifests));
                if (!(reply instanceof ZoneReply.Stored(List<Integer> stored)) || stored.size() != sizes.size()) {
                    return resultOf(reply);
                }
                List<ChunkId> rest = IntStream.range(0, sizes.size())
                        .boxed()
                        .flatMap(i -> IntStream.range(stored.get(i), sizes.get(i))
                                .mapToObj(index -> new ChunkId(head.packs().get(i), index)))
                        .toList();
                int missing = rest.size();
                if (missing == 0 || mode == ZoneRequest.Mode.FETCH) {
                    return missing == 0 ? Result.COMPLETE : Result.FETCHING;
                }
                if (missing < leastMissing - MIN_PROGRESS_CHUNKS) {
                    leastMissing = missing;
                    rounds = MAX_ROUNDS_WITHOUT_PROGRESS + 1;
                }
                total = Math.max(total, missing);
                int legs = !inOrder
                                && missing >= MIN_CHUNKS_FOR_LEGS
                                && network.route(isolation).hasRelays()
                        ? LEGS
                        : 1;
                Optional<ZoneReply> end = upload(rest, total, legs, progress, gate)
                        .run(leg -> leg == 0
                                ? connection
                                : network.open(new Destination.Mirror(mirror), isolation.withLeg(leg)));
                if (end.isEmpty()) {
                    return Result.STOPPED;
                }
                ZoneReply last = end.get();
                boolean done = last instanceof ZoneReply.Done;
                if (legs == 1 || !(done || last == ZoneReply.Refusal.INVALID)) {
                    return done ? Result.COMPLETE : resultOf(last);
                }
                // Early chunks are confirmed from memory, or refused if that is full, so ask what is stored.
                inOrder = true;
                rounds++;
            } catch (IOException e) {
                // The next round asks how far it got.
            }
        }
        return Result.UNREACHABLE;
    }

    /** Asks all at once, with a request that names no zone. */
    public List<NodeId> silentAmong(List<NodeId> mirrors) {
        ParallelRequest request =
                new ParallelRequest(context, network, isolation, new ZoneRequest.CheckTicket(new byte[0]));
        request.ask(mirrors, Destination.Mirror::new);
        List<NodeId> silent = new ArrayList<>(mirrors);
        Stream.generate(() -> request.next(PROBE_MILLIS))
                .takeWhile(Optional::isPresent)
                .flatMap(Optional::stream)
                .filter(it -> it.reply().isPresent())
                .forEach(it -> silent.remove(it.node()));
        return silent;
    }

    private ChunkUpload upload(
            List<ChunkId> rest, long totalChunks, int legs, Progress progress, Predicate<ChunkId> gate) {
        return new ChunkUpload(
                context,
                rest,
                gate,
                id -> new ZoneRequest.PutChunk(head.zone(), id, read(id)),
                done -> progress.sent(
                        (totalChunks - rest.size() + done) * PackChunk.BYTES, totalChunks * PackChunk.BYTES),
                legs);
    }

    private static Result resultOf(ZoneReply unwanted) {
        return switch (unwanted) {
            case ZoneReply.Refusal.FULL -> Result.FULL;
            case ZoneReply.Refusal.STORAGE_FAILED -> Result.STORAGE_FAILED;
            case ZoneReply.Refusal.BUSY -> Result.UNREACHABLE;
            default -> Result.REFUSED;
        };
    }

    private PackChunk read(ChunkId id) {
        return packs.read(head.zone().hash(), id)
                .orElseThrow(() -> ZoneFailure.conflict(
                        ErrorCodes.COPY_DAMAGED,
                        "This node's copy of the files is damaged or gone; share them again."));
    }

    /**
     * Fetches, as a reader does, one chunk of the newest pack and one drawn from all packs.
     *
     * @param challenge random; the same one selects the same chunks
     */
    public Verdict audit(NodeId mirror, long challenge) {
        Verdict verdict = probe(mirror, challenged(challenge));
        context.count(
                switch (verdict) {
                    case PASSED -> ZoneEvent.AUDIT_PASSED;
                    case SILENT -> ZoneEvent.AUDIT_SILENT;
                    case FAILED -> ZoneEvent.AUDIT_FAILED;
                });
        return verdict;
    }

    private Set<ChunkId> challenged(long challenge) {
        Bytes32 zone = head.zone().hash();
        int[] sizes = head.packs().stream()
                .mapToInt(pack -> Math.max(1, packs.storedChunks(zone, pack)))
                .toArray();
        Set<ChunkId> chunks = new LinkedHashSet<>();
        if (sizes.length > 0) {
            chunks.add(new ChunkId(head.packs().getLast(), Math.floorMod(challenge, sizes[sizes.length - 1])));
            int index = Math.floorMod(challenge, Arrays.stream(sizes).sum());
            int pack = 0;
            for (; index >= sizes[pack]; pack++) {
                index -= sizes[pack];
            }
            chunks.add(new ChunkId(head.packs().get(pack), index));
        }
        return chunks;
    }

    private Verdict probe(NodeId mirror, Set<ChunkId> chunks) {
        try (ZoneConnection connection = network.open(new Destination.Mirror(mirror), isolation)) {
            if (chunks.isEmpty()) {
                return connection.ask(new ZoneRequest.GetHead(head.zone(), Bytes32.ZERO)) instanceof ZoneReply.Head it
                                && it.holds()
                        ? Verdict.PASSED
                        : Verdict.SILENT;
            }
            connection.send(chunks.stream()
                    .map(id -> new ZoneRequest.GetChunk(head.zone(), id))
                    .toList());
            for (ChunkId id : chunks) {
                if (!(connection.receive() instanceof ZoneReply.Chunk(PackChunk chunk))) {
                    return Verdict.SILENT;
                }
                // Reading the local chunk also finds damage to this copy.
                boolean same = packs.read(head.zone().hash(), id)
                        .filter(own -> Arrays.equals(own.bytes(), chunk.bytes()))
                        .isPresent();
                if (!same && !new ChunkVerifier().verifies(id, chunk)) {
                    return Verdict.FAILED;
                }
            }
            return Verdict.PASSED;
        } catch (IOException e) {
            return Verdict.SILENT;
        }
    }
}
