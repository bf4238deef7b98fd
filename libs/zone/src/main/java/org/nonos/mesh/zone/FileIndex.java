package org.nonos.mesh.zone;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Searches the index of one version. Pages are loaded and checked when they are needed. */
final class FileIndex {

    private static final int MAX_CACHED_PAGES = 8;
    private static final int MAX_CHUNKS_OF_FORK = 3;

    final Snapshot snapshot;
    final PackReader packs;
    final IndexRoot root;
    private final LruCache<Integer, List<IndexPage.Row<ZoneEntry>>> entries;
    private final LruCache<IndexPage, List<IndexPage.Row<Extent>>> extents;
    private final LruCache<Integer, List<AttributeRow>> attributes;
    private @Nullable AttributeTable attributeTable;

    FileIndex(Snapshot snapshot, PackSource source) throws IOException {
        this.snapshot = snapshot;
        this.packs = new PackReader(source);
        packs.add(snapshot.lastPack());
        this.root = ZoneException.require(IndexRoot.decode(packs.read(snapshot.root()), snapshot));
        root.otherPacks().forEach(packs::add);
        this.entries = new LruCache<>(MAX_CACHED_PAGES, this::loadEntries);
        this.extents = new LruCache<>(MAX_CACHED_PAGES, this::loadExtents);
        this.attributes = new LruCache<>(MAX_CACHED_PAGES, this::loadAttributes);
    }

    /** Shares the root and the cached pages. */
    FileIndex(FileIndex shared, PackSource source) {
        this.snapshot = shared.snapshot;
        this.root = shared.root;
        this.packs = new PackReader(source, MAX_CHUNKS_OF_FORK);
        this.entries = shared.entries.sharedWith(this::loadEntries);
        this.extents = shared.extents.sharedWith(this::loadExtents);
        this.attributes = shared.attributes.sharedWith(this::loadAttributes);
        allPacks().forEach(packs::add);
    }

    List<Pack> allPacks() {
        return Stream.concat(root.otherPacks().stream(), Stream.of(snapshot.lastPack()))
                .toList();
    }

    /** The number of the page that would list the path, or -1. */
    int pageOf(String path) {
        return lastMatch(root.entryPages(), page -> ZonePaths.compare(page.firstPath(), path) <= 0);
    }

    List<IndexPage.Row<ZoneEntry>> entries(int page) throws IOException {
        return entries.get(page);
    }

    Optional<IndexPage.Row<ZoneEntry>> find(String path) throws IOException {
        int page = pageOf(path);
        if (page < 0) {
            return Optional.empty();
        }
        List<IndexPage.Row<ZoneEntry>> rows = entries(page);
        return Optional.of(rows.get(
                        lastMatch(rows, row -> ZonePaths.compare(row.value().path(), path) <= 0)))
                .filter(row -> row.value().path().equals(path));
    }

    AttributeTable attributeTable() throws IOException {
        if (attributeTable == null) {
            attributeTable = AttributeTable.load(snapshot, root.entryPages().size(), packs);
        }
        return attributeTable;
    }

    List<AttributeRow> attributes(int page) throws IOException {
        return attributes.get(page);
    }

    /** Of a path that this version has. */
    AttributeRow attributesOf(String path) throws IOException {
        int page = pageOf(path);
        return attributes(page)
                .get(lastMatch(
                        entries(page), row -> ZonePaths.compare(row.value().path(), path) <= 0));
    }

    private List<AttributeRow> loadAttributes(int page) throws IOException {
        int rows = root.entryPages().get(page).rows();
        Optional<Extent> location = attributeTable().pages().get(page);
        return location.isEmpty()
                ? Collections.nCopies(rows, AttributeRow.NONE)
                : ZoneException.require(AttributeRow.decodePage(packs.read(location.get()), rows));
    }

    /** Where the pages of all kinds are. */
    Stream<Extent> pageLocations() throws IOException {
        return Stream.concat(
                root.pages().map(IndexPage::location), attributeTable().locations());
    }

    /** The first entry that does not come before the text in path order. */
    Optional<ZoneEntry> ceiling(String text) throws IOException {
        for (int page = Math.max(0, pageOf(text)); page < root.entryPages().size(); page++) {
            List<IndexPage.Row<ZoneEntry>> rows = entries(page);
            int next = lastMatch(rows, row -> ZonePaths.compare(row.value().path(), text) < 0) + 1;
            if (next < rows.size()) {
                return Optional.of(rows.get(next).value());
            }
        }
        return Optional.empty();
    }

    /** Where the content at this position is stored: at least one byte of it, and at most {@code maxBytes}. */
    Extent extentAt(long position, long maxBytes) throws IOException {
        List<IndexPage> pages = root.extentPages();
        List<IndexPage.Row<Extent>> rows = extents.get(pages.get(lastMatch(pages, page -> page.start() <= position)));
        IndexPage.Row<Extent> row = rows.get(lastMatch(rows, it -> it.start() <= position));
        int skip = (int) (position - row.start());
        return row.value().slice(skip, (int) Math.min(maxBytes, row.value().length() - skip));
    }

    private List<IndexPage.Row<ZoneEntry>> loadEntries(int number) throws IOException {
        List<IndexPage> pages = root.entryPages();
        Optional<String> nextPath =
                number + 1 < pages.size() ? Optional.of(pages.get(number + 1).firstPath()) : Optional.empty();
        IndexPage page = pages.get(number);
        List<IndexPage.Row<ZoneEntry>> rows =
                ZoneException.require(page.decodeEntries(packs.read(page.location()), nextPath));
        if (root.singleFile() && rows.getFirst().value().kind() == ZoneEntry.Kind.FOLDER) {
            throw ZoneException.malformed("bad-entry", "the zone's one file is a folder");
        }
        return rows;
    }

    private List<IndexPage.Row<Extent>> loadExtents(IndexPage page) throws IOException {
        return ZoneException.require(page.decodeExtents(packs.read(page.location())));
    }

    /** Binary search in a list whose matching elements come first; -1 if none matches. */
    private static <T> int lastMatch(List<T> sorted, Predicate<T> matches) {
        int low = 0;
        int high = sorted.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (matches.test(sorted.get(middle))) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - 1;
    }
}
