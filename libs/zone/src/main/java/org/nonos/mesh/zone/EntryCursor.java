package org.nonos.mesh.zone;

import java.io.IOException;
import java.util.List;

/** Steps through the entries of a version in path order. */
final class EntryCursor {

    /** @param start the position of its first byte in the version's content */
    record Stored(ZoneEntry entry, long start, AttributeRow attributes) {}

    private final FileIndex index;
    private int page;
    private int row;
    private int number;

    EntryCursor(FileIndex index) {
        this.index = index;
    }

    boolean hasEntry() {
        return page < index.root.entryPages().size();
    }

    /** Whether there is an entry, and it precedes the path. */
    boolean isBefore(String path) throws IOException {
        return hasEntry() && ZonePaths.compare(path(), path) < 0;
    }

    boolean isAt(String path) throws IOException {
        return hasEntry() && path().equals(path);
    }

    private String path() throws IOException {
        return index.entries(page).get(row).value().path();
    }

    /** How many entries were taken. */
    int number() {
        return number;
    }

    Stored take() throws IOException {
        List<IndexPage.Row<ZoneEntry>> rows = index.entries(page);
        Stored stored = new Stored(
                rows.get(row).value(),
                rows.get(row).start(),
                index.attributes(page).get(row));
        number++;
        if (++row == rows.size()) {
            page++;
            row = 0;
        }
        return stored;
    }
}
