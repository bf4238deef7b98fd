package org.nonos.mesh.protocol.air;

import java.util.Optional;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.SignatureDomain;
import org.nonos.mesh.protocol.identity.Signatures;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/**
 * One symbol of a {@link Fountain}, signed by the station that sends it.
 *
 * @param stationStart the first four bytes of the station's id; its key comes with its beacon
 */
public record AirSymbol(ObjectHead head, int number, int stationStart, byte[] data, byte[] signature)
        implements AirFrame {

    /** What a frame spends on head and signature. */
    public static final int OVERHEAD_BYTES = 22 + Signatures.SIGNATURE_BYTES;

    public static final int NUMBERS = 1 << 24;

    static final int TYPE = 0x12;

    /** Magic, type, object, kind and length. */
    static final int COMMON_BYTES = 15;

    public static AirSymbol sign(Fountain fountain, int number, Signer signer) {
        AirSymbol unsigned =
                new AirSymbol(fountain.head(), number, startOf(signer.nodeId()), fountain.symbol(number), new byte[0]);
        byte[] signature =
                signer.sign(SignatureDomain.AIR_SYMBOL, unsigned.signed().toArray());
        return new AirSymbol(unsigned.head, number, unsigned.stationStart, unsigned.data, signature);
    }

    public static int startOf(NodeId station) {
        return (int) (station.key().start() >>> 32);
    }

    public boolean isSignedBy(NodeId station) {
        return Signatures.verify(station, SignatureDomain.AIR_SYMBOL, signed().toArray(), signature);
    }

    private ByteWriter signed() {
        ByteWriter out = new ByteWriter(OVERHEAD_BYTES + data.length).u8(MAGIC).u8(TYPE);
        out.i64(head.id())
                .u8(head.kind().number())
                .u32(head.length())
                .u8(number >>> 16)
                .u16(number & 0xffff);
        return out.u32(Integer.toUnsignedLong(stationStart)).bytes(data);
    }

    @Override
    public byte[] encode() {
        return signed().bytes(signature).toArray();
    }

    /** From behind magic and type to the frame's end, which says how long the symbol is. */
    static AirSymbol read(ByteReader in) {
        long id = in.i64();
        Optional<ObjectKind> kind = ObjectKind.ofNumber(in.u8());
        long length = in.u32();
        int number = in.u8() << 16 | in.u16();
        int stationStart = (int) in.u32();
        byte[] data = in.bytes(Math.max(0, in.remaining() - Signatures.SIGNATURE_BYTES));
        if (kind.isEmpty()) {
            in.fail("unknown-kind", "an object of a kind that this node does not know");
        } else if (!ObjectHead.fits(length, data.length)) {
            in.fail("bad-length", Plurals.count(length, "byte") + " in symbols of " + data.length);
        }
        ObjectHead head = new ObjectHead(id, kind.orElse(ObjectKind.CAPSULE), (int) length, data.length);
        return new AirSymbol(head, number, stationStart, data, in.bytes(Signatures.SIGNATURE_BYTES));
    }
}
