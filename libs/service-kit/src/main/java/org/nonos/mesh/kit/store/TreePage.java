package org.nonos.mesh.kit.store;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Decodes one page of an SQLite B-tree, whose bytes may be wrong anywhere. The schema is a tree with row ids, and has rows only in its
 * leaves. A store's table is an index tree, and has rows in all its pages.
 */
final class TreePage {

    private static final int INDEX_BRANCH = 2;
    private static final int SCHEMA_BRANCH = 5;
    private static final int INDEX_LEAF = 10;
    private static final int SCHEMA_LEAF = 13;

    /** These are the numbers of a row's bytes that stay in its page, with pages of 4,096 bytes. The rest lies in overflow pages. */
    private static final int MIN_LOCAL_BYTES = 489;

    private static final int MAX_LOCAL_INDEX_BYTES = 1_002;
    private static final int MAX_LOCAL_SCHEMA_BYTES = 4_061;
    private static final int OVERFLOW_BYTES = PageFile.PAGE_BYTES - Integer.BYTES;

    /** No store has a row of this size, so a larger one is a damaged length. */
    private static final int MAX_ROW_BYTES = 32 << 20;

    private static final int MAX_COLUMNS = 5;

    /** Gives the length of a column whose type is below 12. */
    private static final int[] NUMBER_BYTES = {0, 1, 2, 3, 4, 6, 8, 8, 0, 0, 0, 0};

    private final PageFile file;
    private final ByteBuffer page;
    private final int start;
    private final int kind;

    private TreePage(PageFile file, int number) throws IOException {
        this.file = file;
        this.page = file.page(number);
        this.start = number == 1 ? PageFile.HEADER_BYTES : 0;
        this.kind = page.get(start);
    }

    /** Returns nothing if the page is not one of that kind of tree. */
    static Optional<TreePage> read(PageFile file, int number, boolean ofSchema) throws IOException {
        if (!file.has(number)) {
            return Optional.empty();
        }
        TreePage found = new TreePage(file, number);
        boolean fits = ofSchema
                ? found.kind == SCHEMA_BRANCH || found.kind == SCHEMA_LEAF
                : found.kind == INDEX_BRANCH || found.kind == INDEX_LEAF;
        return fits ? Optional.of(found) : Optional.empty();
    }

    boolean isBranch() {
        return kind == INDEX_BRANCH || kind == SCHEMA_BRANCH;
    }

    boolean hasRows() {
        return kind != SCHEMA_BRANCH;
    }

    int cells() {
        return Math.min(page.getChar(start + 3), (PageFile.PAGE_BYTES - pointers()) / Character.BYTES);
    }

    private int pointers() {
        return start + (isBranch() ? 12 : 8);
    }

    private int cellAt(int cell) {
        return page.getChar(pointers() + cell * Character.BYTES);
    }

    /** Returns the page before that cell of a branch, or the last page for {@link #cells}. It is 0 if the cell lies outside the page. */
    int child(int cell) {
        int at = cell == cells() ? start + 8 : cellAt(cell);
        return at + Integer.BYTES <= PageFile.PAGE_BYTES ? page.getInt(at) : 0;
    }

    /** Returns the bytes of each column in that cell, or no columns if the cell cannot be decoded. */
    List<byte[]> columns(int cell) throws IOException {
        int at = cellAt(cell) + (isBranch() ? Integer.BYTES : 0);
        if (at >= PageFile.PAGE_BYTES) {
            return List.of();
        }
        try {
            return split(row(page.duplicate().position(at)));
        } catch (BufferUnderflowException _) {
            return List.of();
        }
    }

    private byte[] row(ByteBuffer cell) throws IOException {
        long length = varint(cell);
        if (length < 0 || length > MAX_ROW_BYTES) {
            return new byte[0];
        }
        if (kind == SCHEMA_LEAF) {
            long _ = varint(cell);
        }
        byte[] local = new byte[localBytes((int) length)];
        cell.get(local);
        if (local.length == length) {
            return local;
        }
        ByteArrayOutputStream row = new ByteArrayOutputStream();
        row.writeBytes(local);
        for (int next = cell.getInt(); row.size() < length && file.has(next); ) {
            ByteBuffer overflow = file.page(next);
            byte[] part = new byte[Math.min(OVERFLOW_BYTES, (int) length - row.size())];
            overflow.get(Integer.BYTES, part);
            row.writeBytes(part);
            next = overflow.getInt(0);
        }
        return row.toByteArray();
    }

    private int localBytes(int length) {
        int max = kind == SCHEMA_LEAF ? MAX_LOCAL_SCHEMA_BYTES : MAX_LOCAL_INDEX_BYTES;
        if (length <= max) {
            return length;
        }
        int filling = MIN_LOCAL_BYTES + (length - MIN_LOCAL_BYTES) % OVERFLOW_BYTES;
        return filling <= max ? filling : MIN_LOCAL_BYTES;
    }

    private static List<byte[]> split(byte[] row) {
        ByteBuffer types = ByteBuffer.wrap(row);
        long headerBytes = varint(types);
        long at = headerBytes;
        List<byte[]> columns = new ArrayList<>();
        while (types.position() < headerBytes) {
            long type = varint(types);
            if (type < 0 || columns.size() == MAX_COLUMNS) {
                return List.of();
            }
            long length = type < NUMBER_BYTES.length ? NUMBER_BYTES[(int) type] : (type - NUMBER_BYTES.length) / 2;
            if (length > row.length - at) {
                return List.of();
            }
            columns.add(Arrays.copyOfRange(row, (int) at, (int) (at + length)));
            at += length;
        }
        return List.copyOf(columns);
    }

    private static long varint(ByteBuffer in) {
        long value = 0;
        for (int count = 0; count < 8; count++) {
            byte next = in.get();
            value = (value << 7) | (next & 0x7f);
            if (next >= 0) {
                return value;
            }
        }
        return (value << 8) | (in.get() & 0xff);
    }
}
