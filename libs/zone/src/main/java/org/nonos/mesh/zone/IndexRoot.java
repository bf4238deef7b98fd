package org.nonos.mesh.zone;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * The top of the file index. A zone's content is all of its files joined in path order: the entries divide it into files, and the
 * extents say where it is stored. Neither holds positions, so a change leaves the pages around it as they are.
 *
 * @param otherPacks all but the last pack, which holds the root and which the {@link Snapshot} describes
 */
record IndexRoot(boolean singleFile, List<Pack> otherPacks, List<IndexPage> entryPages, List<IndexPage> extentPages) {

    static final int MAX_BYTES = 2 << 20;
    /** Of entries, and of extents. */
    static final int MAX_ROWS = 1 << 20;

    static final long MAX_CONTENT_BYTES = 64L << 30;

    /** What one more pack adds to the encoding. */
    static final int PACK_BYTES = 1 + ZoneCipher.KEY_BYTES + Integer.BYTES;

    static Decoded<IndexRoot> decode(byte[] bytes, Snapshot snapshot) {
        ByteReader in = new ByteReader(bytes);
        int singleFile = in.u8();
        IndexRoot root =
                new IndexRoot(singleFile == 1, readPacks(in, snapshot), readPages(in, true), readPages(in, false));
        if (singleFile > 1 || root.singleFile && root.entryCount() != 1) {
            in.fail("bad-entry", "the zone is neither a folder nor one file");
        }
        if (end(root.entryPages) != end(root.extentPages)) {
            in.fail("bad-size", "the files and their content differ in size");
        }
        return in.finish(() -> root);
    }

    private static List<Pack> readPacks(ByteReader in, Snapshot snapshot) {
        List<Pack> packs = new ArrayList<>();
        Set<Integer> numbers = new HashSet<>(Set.of(snapshot.root().pack()));
        for (Bytes32 capsuleId : snapshot.packs().subList(0, snapshot.packs().size() - 1)) {
            Pack pack = new Pack(in.u8(), capsuleId, in.bytes(ZoneCipher.KEY_BYTES), (int) in.u32());
            if (!numbers.add(pack.number()) || pack.dataBytes() < 1 || pack.dataBytes() > Pack.MAX_DATA_BYTES) {
                in.fail("bad-pack", "a pack has a repeated number or an impossible size");
            }
            packs.add(pack);
        }
        return packs;
    }

    private static List<IndexPage> readPages(ByteReader in, boolean entries) {
        List<IndexPage> pages = new ArrayList<>();
        int rows = 0;
        for (int count = in.u16(); count > 0 && !in.failed(); count--) {
            IndexPage page = new IndexPage(
                    Extent.readBlock(in, Extent.MAX_BLOCK_BYTES),
                    entries ? ZonePaths.read(in) : "",
                    in.u16(),
                    end(pages),
                    in.u63());
            rows += page.rows();
            if (page.rows() == 0 || rows > MAX_ROWS || page.contentBytes() > MAX_CONTENT_BYTES - page.start()) {
                in.fail("bad-size", "a page is empty, or the index exceeds its limits");
            }
            if (entries && !mayFollow(pages, page.firstPath())) {
                in.fail("bad-order", "the pages are out of order");
            }
            pages.add(page);
        }
        return pages;
    }

    private static boolean mayFollow(List<IndexPage> pages, String path) {
        return pages.isEmpty()
                ? ZonePaths.mayFollow(null, path)
                : ZonePaths.compare(pages.getLast().firstPath(), path) < 0;
    }

    byte[] encode() {
        ByteWriter out = new ByteWriter().u8(singleFile ? 1 : 0);
        otherPacks.forEach(pack -> out.u8(pack.number()).bytes(pack.key()).u32(pack.dataBytes()));
        out.u16(entryPages.size());
        entryPages.forEach(page -> out.bytes(page.location().encode())
                .text(page.firstPath())
                .u16(page.rows())
                .u63(page.contentBytes()));
        out.u16(extentPages.size());
        extentPages.forEach(
                page -> out.bytes(page.location().encode()).u16(page.rows()).u63(page.contentBytes()));
        return out.toArray();
    }

    Stream<IndexPage> pages() {
        return Stream.concat(entryPages.stream(), extentPages.stream());
    }

    int entryCount() {
        return entryPages.stream().mapToInt(IndexPage::rows).sum();
    }

    static long end(List<IndexPage> pages) {
        return pages.isEmpty() ? 0 : pages.getLast().end();
    }

    static void requireFits(int encodedBytes) throws ZoneException {
        if (encodedBytes > MAX_BYTES) {
            throw ZoneException.tooLarge(MAX_BYTES + " bytes in its index root, which so many long paths exceed");
        }
    }
}
