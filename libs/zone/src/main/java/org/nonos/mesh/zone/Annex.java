package org.nonos.mesh.zone;

import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/**
 * An optional record that lies before the index root, where nothing refers to it, because released readers refuse any addition to
 * the index itself. It ends with its length and a marker. The marker depends on the pack's key, so no file's content can pass for it.
 */
enum Annex {
    ATTRIBUTES("zone-attributes", IndexRoot.MAX_BYTES),
    FOLDER_NAME("zone-folder-name", FolderName.MAX_BYTES);

    private static final int MARKER_BYTES = 16;
    private static final int TRAILER_BYTES = Integer.BYTES + MARKER_BYTES;

    private final String purpose;
    private final int maxBytes;

    Annex(String purpose, int maxBytes) {
        this.purpose = purpose;
        this.maxBytes = maxBytes;
    }

    /** Returns the place of the body, if this annex ends at that offset of the pack. */
    Optional<Extent> find(Pack pack, int endOffset, PackReader packs) throws IOException {
        int end = endOffset - TRAILER_BYTES;
        if (end < 0) {
            return Optional.empty();
        }
        ByteReader trailer = new ByteReader(packs.read(Extent.plain(pack.number(), end, TRAILER_BYTES)));
        long length = trailer.u32();
        if (!Arrays.equals(trailer.bytes(MARKER_BYTES), marker(pack.key()))) {
            return Optional.empty();
        }
        if (length > Math.min(end, maxBytes)) {
            throw ZoneException.malformed(
                    "bad-attributes", "the table of attributes or the folder's name has an impossible size");
        }
        return Optional.of(Extent.plain(pack.number(), end - (int) length, (int) length));
    }

    /** An empty body is not stored. */
    byte[] encode(byte[] body, byte[] packKey) {
        return body.length == 0
                ? body
                : new ByteWriter()
                        .bytes(body)
                        .u32(body.length)
                        .bytes(marker(packKey))
                        .toArray();
    }

    static int encodedBytes(byte[] body) {
        return body.length == 0 ? 0 : body.length + TRAILER_BYTES;
    }

    private byte[] marker(byte[] packKey) {
        return Arrays.copyOf(ZoneCipher.derive(purpose, packKey), MARKER_BYTES);
    }
}
