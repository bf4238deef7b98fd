package org.nonos.mesh.zone;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * What the index root says about one page of entries or extents, and the codec of its rows.
 *
 * @param firstPath of a page of entries; empty for extents
 * @param start the position in the zone's content at which its first row begins
 * @param contentBytes the sum of its rows' sizes
 */
record IndexPage(Extent location, String firstPath, int rows, long start, long contentBytes) {

    /** In the order of their numbers on the wire. */
    private static final List<ZoneEntry.Kind> KINDS =
            List.of(ZoneEntry.Kind.FOLDER, ZoneEntry.Kind.FILE, ZoneEntry.Kind.EXECUTABLE);

    /** An entry or extent, with the position of its first byte in the zone's content. */
    record Row<T>(T value, long start) {}

    long end() {
        return start + contentBytes;
    }

    IndexPage movedTo(Extent other) {
        return new IndexPage(other, firstPath, rows, start, contentBytes);
    }

    static byte[] encode(ZoneEntry entry) {
        return new ByteWriter()
                .text(entry.path())
                .u8(KINDS.indexOf(entry.kind()))
                .u63(entry.bytes())
                .toArray();
    }

    /** @param nextPath the first path of the next page, against which this page's last entry is checked */
    Decoded<List<Row<ZoneEntry>>> decodeEntries(byte[] bytes, Optional<String> nextPath) {
        ByteReader in = new ByteReader(bytes);
        List<Row<ZoneEntry>> entries = new ArrayList<>();
        long position = start;
        while (entries.size() < rows && !in.failed()) {
            String path = ZonePaths.read(in);
            int kind = in.u8();
            long size = in.u63();
            if (kind >= KINDS.size() || size > (KINDS.get(kind) == ZoneEntry.Kind.FOLDER ? 0 : end() - position)) {
                in.fail("bad-entry", "an entry has an unknown kind or an impossible size");
            }
            checkOrder(in, entries, path);
            if (!in.failed()) {
                entries.add(new Row<>(new ZoneEntry(path, KINDS.get(kind), size), position));
                position += size;
            }
        }
        nextPath.ifPresent(path -> checkOrder(in, entries, path));
        return finish(in, entries, position);
    }

    private void checkOrder(ByteReader in, List<Row<ZoneEntry>> before, String path) {
        if (!(before.isEmpty()
                ? path.equals(firstPath)
                : ZonePaths.mayFollow(before.getLast().value(), path))) {
            in.fail("bad-order", "a path is repeated, out of order, or not within a folder");
        }
    }

    Decoded<List<Row<Extent>>> decodeExtents(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        List<Row<Extent>> extents = new ArrayList<>();
        long position = start;
        while (extents.size() < rows && !in.failed()) {
            Extent extent = Extent.read(in, Extent.MAX_BLOCK_BYTES);
            extents.add(new Row<>(extent, position));
            position += extent.length();
        }
        return finish(in, extents, position);
    }

    private <T> Decoded<T> finish(ByteReader in, T value, long position) {
        if (position != end()) {
            in.fail("bad-size", "the sizes in a page do not add up");
        }
        return in.finish(() -> value);
    }
}
