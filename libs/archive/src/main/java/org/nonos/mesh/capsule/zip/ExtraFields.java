package org.nonos.mesh.capsule.zip;

import java.nio.ByteBuffer;
import java.util.Optional;

/** Reads the extra fields of a ZIP record (APPNOTE §4.5). */
final class ExtraFields {
    private ExtraFields() {}

    /** Returns the data of the first field with this id among those that remain in the buffer. A field that claims more bytes is cut short. */
    static Optional<ByteBuffer> find(ByteBuffer extra, int id) {
        int at = extra.position();
        while (at + Integer.BYTES <= extra.limit()) {
            int start = at + Integer.BYTES;
            int length = Math.min(extra.getChar(at + Character.BYTES), extra.limit() - start);
            if (extra.getChar(at) == id) {
                return Optional.of(extra.slice(start, length).order(extra.order()));
            }
            at = start + length;
        }
        return Optional.empty();
    }
}
