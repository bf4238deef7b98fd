package org.nonos.mesh.apps.sharing.zone.reader;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.remote.ChunkFetcher;
import org.nonos.mesh.apps.sharing.zone.remote.Destination;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.apps.sharing.zone.remote.ReadAhead;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.apps.sharing.zone.store.ChunkCache;
import org.nonos.mesh.apps.sharing.zone.store.DenyList;
import org.nonos.mesh.apps.sharing.zone.store.MemoryChunkCache;
import org.nonos.mesh.apps.sharing.zone.store.PackStore;
import org.nonos.mesh.apps.sharing.zone.store.ZoneCache;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.ZoneContent;
import org.nonos.mesh.zone.ZoneException;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneReader;

/** The reads that are open. Each stays with one version, and shares its legs among its downloads. */
public final class ReadTable {
    static final int MAX_READS = 256;

    /** A larger download that is saved whole would only evict what is read again. */
    private static final long MAX_CACHED_COPY_BYTES = 32L << 20;

    /** Of all requests of browsers together: 32 MiB. */
    private static final int MAX_CHUNKS_AHEAD = 512;

    /** 4 MiB, for the index that a read opens twice. */
    private static final int DIRECT_CACHE_CHUNKS = 64;

    /**
     * @param selection empty for a zone without files
     * @param failure why the last download broke off, or empty
     */
    public record Read(
            String id,
            FoundZone zone,
            ChunkFetcher fetcher,
            Optional<Selection> selection,
            AtomicReference<String> failure) {
        /** Equal for reads that give the same files. */
        public Bytes32 contentId() {
            return Hashes.domain(
                    "zone-selection",
                    new ZoneContent(zone.content().files(), Optional.empty(), Map.of()).encodeSecret(),
                    selection.map(Selection::path).orElse("").getBytes(UTF_8));
        }
    }

    /** Work on the files of a read. */
    @FunctionalInterface
    public interface Download {
        void run(ZoneReader reader) throws IOException;
    }

    @FunctionalInterface
    interface SourceUser {
        void run(CachingSource source) throws IOException;
    }

    private final ZoneContext context;
    private final ZoneNetwork network;
    private final PackStore own;
    private final ChunkCache cache;

    /** A mirror sees which chunks a reader lacks, so a common cache would tie anonymous reads to direct ones. */
    private final ChunkCache directCache = new MemoryChunkCache(DIRECT_CACHE_CHUNKS);

    private final DenyList denied;
    private final Map<String, Read> reads = Collections.synchronizedMap(new BoundedMap<>(MAX_READS));
    private final ReadLookups lookups;
    private final DownloadQueue downloads;
    private final Semaphore chunksAhead = new Semaphore(MAX_CHUNKS_AHEAD);

    public ReadTable(ZoneContext context, ZoneNetwork network, PackStore own, ChunkCache cache, DenyList denied) {
        this.context = context;
        this.network = network;
        this.own = own;
        this.cache = cache;
        this.denied = denied;
        this.lookups = new ReadLookups(context);
        this.downloads = new DownloadQueue(context.executor());
    }

    /** @param whole first fetch all packs, so that no holder sees which part is read */
    public Read open(FoundZone zone, String path, boolean whole) {
        ChunkFetcher fetcher = fetcherOf(zone);
        List<Selection> selected = new ArrayList<>();
        if (zone.content().files().isPresent()) {
            run(zone, fetcher, whole, true, reader -> selected.add(Selection.of(reader, path)));
        } else if (!path.isEmpty()) {
            throw Selection.noSuchFile();
        }
        return register(zone, fetcher, selected.stream().findFirst());
    }

    /** Opens a zone without its files, so that the follower of a label can wait for the next version. */
    public Read openLabels(FoundZone zone) {
        return register(zone, fetcherOf(zone), Optional.empty());
    }

    private Read register(FoundZone zone, ChunkFetcher fetcher, Optional<Selection> selection) {
        Read read = new Read(
                HexFormat.of().toHexDigits(context.random().nextLong()),
                zone,
                fetcher,
                selection,
                new AtomicReference<>(""));
        reads.put(read.id(), read);
        return read;
    }

    /** Returns the time by which a reader may delete old files; it is 0 unless peers agree with this node's clock. */
    public long confirmedTimeMillis() {
        return context.clock().agreedMillis();
    }

    /** Empty for a zone without files. */
    public Optional<BrowsedZone> browse(FoundZone zone) {
        ChunkFetcher fetcher = fetcherOf(zone);
        return zone.content()
                .files()
                .map(files -> new BrowsedZone(
                        files,
                        work -> withSource(zone, new ReadAhead(fetcher, chunksAhead), true, work),
                        context.executor()));
    }

    private ChunkFetcher fetcherOf(FoundZone zone) {
        return new ChunkFetcher(
                context,
                network,
                isolationOf(zone).directTo(zone.direct().map(Set::of).orElse(Set.of())),
                zone.head().zone(),
                zone.holders());
    }

    private static Isolation isolationOf(FoundZone zone) {
        Isolation isolation = Isolation.of(
                zone.direct().isPresent() ? DirectLookup.ROLE : ZoneResolver.ROLE,
                zone.head().zone().hash());
        return zone.isolation().vanguards().isEmpty() ? isolation : isolation.withVanguards();
    }

    /**
     * Waits at the best mirror, or else at a directory, over circuits even if the files are read directly. Returns whether that node has a
     * newer version; empty if it does not wait.
     */
    public Optional<Boolean> awaitNews(Read read) {
        return awaitNews(read.zone());
    }

    /** Waits in the same way for a zone that is not open. */
    public Optional<Boolean> awaitNews(FoundZone zone) {
        return awaitNews(zone, isolationOf(zone).withVanguards());
    }

    /** Waits in the same way, over the circuits of the given isolation. */
    public Optional<Boolean> awaitNews(FoundZone zone, Isolation isolation) {
        ZoneHead head = zone.head();
        return waitsAt(zone)
                .flatMap(node -> network.ask(node, isolation, new ZoneRequest.AwaitHead(head.zone(), head.version())))
                .filter(reply -> reply instanceof ZoneReply.Done || reply == ZoneReply.Refusal.OUTDATED)
                .map(ZoneReply.Done.class::isInstance);
    }

    /** Returns the node at which {@link #awaitNews} waits. */
    public Optional<Destination> waitsAt(FoundZone zone) {
        return Stream.concat(
                        zone.holders().stream().filter(Destination.Mirror.class::isInstance),
                        network.ring().directories(zone.head().zone()).stream().map(Destination.Directory::new))
                .findFirst();
    }

    public ReadLookups lookups() {
        return lookups;
    }

    public Read require(String id) {
        lookups.touch(id);
        return Optional.ofNullable(reads.get(id))
                .orElseThrow(() -> new ZoneFailure(
                        ZoneFailure.Reason.NO_SUCH_READ, "This read has expired; open the link again."));
    }

    /** Blocks, also while too many others run. */
    public void download(Read read, Download download) {
        download(read, true, download);
    }

    /** Like {@link #download}, for all files of the read. */
    public void downloadAll(Read read, Download download) {
        download(read, read.selection().map(Selection::bytes).orElse(0L) <= MAX_CACHED_COPY_BYTES, download);
    }

    private void download(Read read, boolean cachesContent, Download download) {
        read.failure().set("");
        try {
            run(read.zone(), read.fetcher(), false, cachesContent, download);
        } catch (ZoneFailure e) {
            read.failure().set(e.sentence());
            throw e;
        }
    }

    private void run(FoundZone zone, ChunkFetcher fetcher, boolean whole, boolean cachesContent, Download download) {
        downloads.run(() -> withSource(zone, new ReadAhead(fetcher), cachesContent, source -> {
            if (whole && !own.hasAll(zone.head())) {
                source.fetchAll();
            }
            download.run(new ZoneReader(zone.content().files().orElseThrow(Selection::noSuchFile), source));
        }));
    }

    private void withSource(FoundZone zone, ReadAhead ahead, boolean cachesContent, SourceUser work) {
        try (CachingSource source = new CachingSource(
                zone.head(),
                own,
                new ZoneCache(
                        zone.direct().isPresent() ? directCache : cache,
                        zone.head().zone().hash()),
                denied,
                ahead,
                zone.head().zone().hash(),
                cachesContent)) {
            work.run(source);
        } catch (ZoneException e) {
            throw ZoneFailure.of(e.code(), String.valueOf(e.getMessage()), ZoneFailure.Reason.MALFORMED);
        } catch (ZoneFailure e) {
            throw e.reason() == ZoneFailure.Reason.UNREACHABLE && !zone.head().isLive(context.nowMillis())
                    ? new ZoneFailure(
                            ZoneFailure.Reason.EXPIRED,
                            "The link has expired, and this node has not kept its files; ask its owner to share them again.")
                    : e;
        } catch (IOException outputFailed) {
            throw new UncheckedIOException(outputFailed);
        }
    }
}
