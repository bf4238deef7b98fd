package org.nonos.mesh.trust.fee;

import java.util.HexFormat;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;

/** Names a bill: 16 random bytes of its maker. */
public record BillId(long high, long low) {

    public static final int BYTES = 16;

    /** Refuses any other length. */
    public static Decoded<BillId> of(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        BillId id = read(in);
        return in.finish(() -> id);
    }

    static BillId read(ByteReader in) {
        return new BillId(in.i64(), in.i64());
    }

    public byte[] toArray() {
        return new ByteWriter(BYTES).i64(high).i64(low).toArray();
    }

    public String hex() {
        return HexFormat.of().formatHex(toArray());
    }
}
