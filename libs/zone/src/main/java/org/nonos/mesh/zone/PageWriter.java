package org.nonos.mesh.zone;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.nonos.mesh.protocol.wire.Hashes;

/** Divides rows into index pages. The rows themselves decide where a page ends, so unchanged rows give unchanged pages. */
final class PageWriter {

    private static final int MIN_ROWS = 64;

    private final PackWriter packs;
    private final Function<byte[], Optional<Extent>> storedPages;
    private final List<IndexPage> pages = new ArrayList<>();
    private final ByteArrayOutputStream page = new ByteArrayOutputStream();
    private final List<AttributeRow> attributes = new ArrayList<>();
    private final List<Optional<Extent>> attributePages = new ArrayList<>();
    private String firstPath = "";
    private int rows;
    private long contentBytes;
    private int firstPathChars;

    /** @param storedPages finds a page that an earlier pack already holds */
    PageWriter(PackWriter packs, Function<byte[], Optional<Extent>> storedPages) {
        this.packs = packs;
        this.storedPages = storedPages;
    }

    void add(byte[] row, String path, long bytes) throws IOException {
        add(row, path, bytes, AttributeRow.NONE);
    }

    void add(byte[] row, String path, long bytes, AttributeRow ofEntry) throws IOException {
        if (page.size() + row.length > Extent.MAX_BLOCK_BYTES || rows == AttributeRow.MAX_PER_PAGE) {
            flush();
        }
        attributes.add(ofEntry);
        if (rows++ == 0) {
            firstPath = path;
            firstPathChars += path.length();
            IndexRoot.requireFits(firstPathChars);
        }
        page.writeBytes(row);
        contentBytes += bytes;
        if (rows >= MIN_ROWS && Hashes.sha256(row).at(0) == 0) {
            flush();
        }
    }

    List<IndexPage> finish() throws IOException {
        if (rows > 0) {
            flush();
        }
        return pages;
    }

    /** Complete after {@link #finish}. */
    AttributeTable attributeTable() {
        return new AttributeTable(attributePages);
    }

    private Extent store(byte[] bytes) throws IOException {
        Optional<Extent> stored = storedPages.apply(bytes);
        return stored.isPresent() ? stored.get() : packs.write(bytes);
    }

    private void flush() throws IOException {
        pages.add(new IndexPage(store(page.toByteArray()), firstPath, rows, IndexRoot.end(pages), contentBytes));
        attributePages.add(
                attributes.stream().allMatch(AttributeRow.NONE::equals)
                        ? Optional.empty()
                        : Optional.of(store(AttributeRow.encodePage(attributes))));
        attributes.clear();
        page.reset();
        rows = 0;
        contentBytes = 0;
    }
}
