package org.nonos.mesh.apps.sharing.zone.reader;

import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.zone.PackSource;
import org.nonos.mesh.zone.Snapshot;
import org.nonos.mesh.zone.ZoneEntry;
import org.nonos.mesh.zone.ZoneReader;

/** One version of a zone that hundreds of requests read at once. They share its index and legs, and each holds a few chunks. */
public final class BrowsedZone {

    /** Runs work with a source of chunks of its own. */
    @FunctionalInterface
    interface Sources {
        void run(ReadTable.SourceUser work);
    }

    /** A zone up to this size is fetched whole after its first request, since a page's files would each take a round trip. */
    private static final long MAX_PREFETCHED_BYTES = 4 << 20;

    private final AtomicBoolean prefetched = new AtomicBoolean();
    private final Executor background;
    private final Snapshot files;
    private final Sources sources;
    private volatile @Nullable ZoneReader first;

    BrowsedZone(Snapshot files, Sources sources, Executor background) {
        this.background = background;
        this.files = files;
        this.sources = sources;
    }

    /** Blocks. Thread-safe; the caller bounds how many run. */
    public void read(ReadTable.Download request) {
        sources.run(source -> request.run(shared(source).fork(source)));
        if (!prefetched.getAndSet(true)) {
            background.execute(this::prefetch);
        }
    }

    private void prefetch() {
        try {
            read(reader -> {
                if (reader.contentBytes() <= MAX_PREFETCHED_BYTES) {
                    for (ZoneEntry start : reader.list("", "", 1)) {
                        reader.readJoined(start, 0, reader.contentBytes()).transferTo(OutputStream.nullOutputStream());
                    }
                }
            });
        } catch (ZoneFailure e) {
            // A request for a missing chunk tries again, and reports it.
        }
    }

    /** Without a lock, so that requests for a zone that cannot be reached fail together. */
    private ZoneReader shared(PackSource source) throws IOException {
        ZoneReader reader = first;
        if (reader == null) {
            reader = new ZoneReader(files, source);
            first = reader;
        }
        return reader;
    }
}
