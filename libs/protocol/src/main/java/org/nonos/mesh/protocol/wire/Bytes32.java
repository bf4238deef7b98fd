package org.nonos.mesh.protocol.wire;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HexFormat;

/** Thirty-two immutable bytes: a hash or a public key. Never a secret: it compares and prints openly. */
public final class Bytes32 implements Comparable<Bytes32> {

    public static final int LENGTH = 32;
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    public static final Bytes32 ZERO = new Bytes32(new byte[LENGTH]);

    // The key of nearly every table: as fields it is one object, and a look-up follows no pointer to compare it.
    private final long first;
    private final long second;
    private final long third;
    private final long fourth;
    private final int hash;

    private Bytes32(byte[] bytes) {
        this.first = (long) LONGS.get(bytes, 0);
        this.second = (long) LONGS.get(bytes, 8);
        this.third = (long) LONGS.get(bytes, 16);
        this.fourth = (long) LONGS.get(bytes, 24);
        this.hash = Arrays.hashCode(bytes);
    }

    /** Copies; throws unless there are exactly 32 bytes. */
    public static Bytes32 of(byte[] bytes) {
        if (bytes.length != LENGTH) {
            throw new IllegalArgumentException("needs 32 bytes, got " + bytes.length);
        }
        return new Bytes32(bytes);
    }

    /** 64 hexadecimal digits, either case, and nothing else: what programs write. TypedId reads what people type. */
    public static Decoded<Bytes32> parseHex(String hex) {
        if (hex.length() != 2 * LENGTH || !hex.chars().allMatch(HexFormat::isHexDigit)) {
            return Decoded.refused("bad-hex", "needs 64 hexadecimal digits");
        }
        return Decoded.ok(new Bytes32(HexFormat.of().parseHex(hex)));
    }

    public byte[] toArray() {
        byte[] bytes = new byte[LENGTH];
        LONGS.set(bytes, 0, first);
        LONGS.set(bytes, 8, second);
        LONGS.set(bytes, 16, third);
        LONGS.set(bytes, 24, fourth);
        return bytes;
    }

    public String hex() {
        return HexFormat.of().formatHex(toArray());
    }

    /** Byte {@code index} as a number from 0 to 255. */
    public int at(int index) {
        if (index < 0 || index >= LENGTH) {
            throw new ArrayIndexOutOfBoundsException(index);
        }
        return (int) (word(index / 8) >>> 56 - 8 * (index % 8)) & 0xff;
    }

    /** The first eight bytes, big-endian: of a hash, enough to tell it from all others that a node meets. */
    public long start() {
        return first;
    }

    private long word(int index) {
        return switch (index) {
            case 0 -> first;
            case 1 -> second;
            case 2 -> third;
            default -> fourth;
        };
    }

    /** Unsigned, byte by byte. */
    @Override
    public int compareTo(Bytes32 other) {
        int at = first != other.first ? 0 : second != other.second ? 1 : third != other.third ? 2 : 3;
        return Long.compareUnsigned(word(at), other.word(at));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Bytes32 that
                && first == that.first
                && second == that.second
                && third == that.third
                && fourth == that.fourth;
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public String toString() {
        return hex();
    }
}
