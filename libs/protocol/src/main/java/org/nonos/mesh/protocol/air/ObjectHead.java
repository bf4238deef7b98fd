package org.nonos.mesh.protocol.air;

import java.util.HexFormat;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * What all symbols of one object say alike.
 *
 * @param id the start of a hash over the realm, the other three and the object's bytes
 */
public record ObjectHead(long id, ObjectKind kind, int length, int symbolBytes) {

    public static final int MAX_LENGTH = 8 << 20;
    public static final int MAX_SYMBOLS = 8_192;
    public static final int LEAST_SYMBOL_BYTES = 64;

    /** @throws IllegalArgumentException beyond {@link #mostBytes} */
    public static ObjectHead of(Realm realm, ObjectKind kind, byte[] object, int symbolBytes) {
        if (!fits(object.length, symbolBytes)) {
            throw new IllegalArgumentException(object.length + " bytes in symbols of " + symbolBytes);
        }
        byte[] fields = new ByteWriter(8)
                .u8(kind.number())
                .u32(object.length)
                .u16(symbolBytes)
                .toArray();
        Bytes32 hash = Hashes.domain(
                "air-object", realm.tag(), fields, Hashes.sha256(object).toArray());
        return new ObjectHead(hash.start(), kind, object.length, symbolBytes);
    }

    /** The longest object in symbols of this size. */
    public static int mostBytes(int symbolBytes) {
        return Math.min(MAX_LENGTH, MAX_SYMBOLS * symbolBytes);
    }

    static boolean fits(long length, int symbolBytes) {
        return symbolBytes >= LEAST_SYMBOL_BYTES && length >= 1 && length <= mostBytes(symbolBytes);
    }

    /** How many source symbols there are: k. */
    public int symbols() {
        return Math.ceilDiv(length, symbolBytes);
    }

    public boolean names(Realm realm, byte[] object) {
        return equals(of(realm, kind, object, symbolBytes));
    }

    /** As people see it: 16 hexadecimal digits. */
    public String name() {
        return HexFormat.of().toHexDigits(id);
    }
}
