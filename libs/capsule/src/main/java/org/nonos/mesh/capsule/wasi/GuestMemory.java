package org.nonos.mesh.capsule.wasi;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** A module's memory, whichever engine holds it. An address beyond it throws, which is a trap. Numbers are little-endian. */
public interface GuestMemory {
    /** A copy. */
    byte[] read(int at, int length);

    /** All of them. */
    void write(int at, byte[] bytes);

    /** As many as there is room for; returns their number. */
    default int writeAtMost(int at, int room, byte[] bytes) {
        int fits = Math.min(bytes.length, room);
        write(at, Arrays.copyOf(bytes, fits));
        return fits;
    }

    /** To take fields from. */
    default ByteBuffer struct(int at, int length) {
        return ByteBuffer.wrap(read(at, length)).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Four bytes. */
    default void putInt(int at, int value) {
        write(
                at,
                ByteBuffer.allocate(Integer.BYTES)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .putInt(value)
                        .array());
    }

    /** Eight bytes each. */
    default void putLongs(int at, long... values) {
        ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES * values.length).order(ByteOrder.LITTLE_ENDIAN);
        bytes.asLongBuffer().put(values);
        write(at, bytes.array());
    }
}
