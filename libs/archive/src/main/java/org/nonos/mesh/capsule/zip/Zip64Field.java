package org.nonos.mesh.capsule.zip;

import java.nio.ByteBuffer;
import java.util.Optional;

/** Reads the extra field that holds the sizes and positions that do not fit into 32 bits (APPNOTE §4.5.3). */
final class Zip64Field {

    private static final int ID = 1;
    private static final long IN_THIS_FIELD = 0xffff_ffffL;

    private final ByteBuffer values;
    private final boolean present;

    private Zip64Field(ByteBuffer values, boolean present) {
        this.values = values;
        this.present = present;
    }

    /** Searches the extra fields that remain in the buffer. */
    static Zip64Field in(ByteBuffer extra) {
        Optional<ByteBuffer> field = ExtraFields.find(extra, ID);
        return new Zip64Field(field.orElseGet(() -> ByteBuffer.allocate(0)), field.isPresent());
    }

    boolean isPresent() {
        return present;
    }

    /** Returns the full value. Callers must ask for the expanded size, the stored size and the position in that order. */
    long widen(int narrow) {
        long value = Integer.toUnsignedLong(narrow);
        return value == IN_THIS_FIELD && values.remaining() >= Long.BYTES ? values.getLong() : value;
    }
}
