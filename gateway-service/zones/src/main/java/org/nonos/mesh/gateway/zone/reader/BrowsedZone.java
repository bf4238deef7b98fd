package org.nonos.mesh.gateway.zone.reader;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.zone.PackSource;
import org.nonos.mesh.zone.Snapshot;
import org.nonos.mesh.zone.ZoneReader;

/** One version of a zone that hundreds of requests read at once. They share its index and legs, and each holds a few chunks. */
public final class BrowsedZone {

    /** Runs work with a source of chunks of its own. */
    @FunctionalInterface
    interface Sources {
        void run(ReadTable.SourceUser work);
    }

    private final Snapshot files;
    private final Sources sources;
    private volatile @Nullable ZoneReader first;

    BrowsedZone(Snapshot files, Sources sources) {
        this.files = files;
        this.sources = sources;
    }

    /** Blocks. Thread-safe; the caller bounds how many run. */
    public void read(ReadTable.Download request) {
        sources.run(source -> request.run(shared(source).fork(source)));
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
