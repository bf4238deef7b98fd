package org.nonos.mesh.zone;

import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * What a page of attributes says about one entry.
 *
 * @param contentTag see {@link ZoneReader#contentTag}
 */
record AttributeRow(FileAttributes attributes, long contentTag) {

    static final AttributeRow NONE = new AttributeRow(FileAttributes.NONE, 0);
    static final int MAX_PER_PAGE = Extent.MAX_BLOCK_BYTES / (1 + 2 * Long.BYTES);

    /** In the order of their numbers on the wire. */
    private static final List<FileAttributes.Access> ACCESS =
            List.of(FileAttributes.Access.EVERYONE, FileAttributes.Access.GROUP, FileAttributes.Access.OWNER);

    static byte[] encodePage(List<AttributeRow> rows) {
        ByteWriter out = new ByteWriter();
        rows.forEach(row -> out.u8(ACCESS.indexOf(row.attributes.access()))
                .u63(row.attributes.modifiedSeconds())
                .i64(row.contentTag));
        return out.toArray();
    }

    static Decoded<List<AttributeRow>> decodePage(byte[] bytes, int count) {
        ByteReader in = new ByteReader(bytes);
        List<AttributeRow> rows = new ArrayList<>();
        while (rows.size() < count && !in.failed()) {
            int access = in.u8();
            long seconds = in.u63();
            if (access >= ACCESS.size() || seconds > FileAttributes.MAX_SECONDS) {
                in.fail("bad-attributes", "an entry has an unknown mode or an impossible time");
            } else {
                rows.add(new AttributeRow(new FileAttributes(ACCESS.get(access), seconds), in.i64()));
            }
        }
        return in.finish(() -> rows);
    }
}
