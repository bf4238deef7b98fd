package org.nonos.mesh.apps.hosting.service.site;

import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** One version of a site's files, for one request. Calls block. Paths have no leading or trailing slash, and the root is empty. */
public interface Site {

    /** A file or folder. */
    record Entry(String path, boolean folder, long bytes) {

        public String name() {
            return path.substring(path.lastIndexOf('/') + 1);
        }
    }

    /** Changes whenever a file does. It becomes part of entity tags. */
    String version();

    /** When this version took the place of the last, if visitors may know. */
    Optional<Instant> modified();

    /** Is not asked for the root. */
    Optional<Entry> find(String path) throws IOException;

    /** The range lies within the file. */
    InputStream open(Entry file, long offset, long length) throws IOException;

    /** The folder's own entries whose names follow {@code after}, in order; empty for a site that shows no listings. */
    default Optional<List<Entry>> list(String folder, String after, int maxEntries) throws IOException {
        return Optional.empty();
    }
}
