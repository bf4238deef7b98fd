package org.nonos.mesh.capsule.zip;

import java.nio.ByteBuffer;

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
        while (extra.remaining() >= Integer.BYTES) {
            int id = extra.getChar();
            int length = extra.getChar();
            int end = Math.min(extra.limit(), extra.position() + length);
            if (id == ID) {
                return new Zip64Field(extra.limit(end), true);
            }
            extra.position(end);
        }
        return new Zip64Field(extra.position(extra.limit()), false);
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
