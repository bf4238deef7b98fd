package org.nonos.mesh.state.message;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.state.message.StreamMessage.GetHave;
import org.nonos.mesh.state.message.StreamMessage.Have;
import org.nonos.mesh.state.message.StreamMessage.Need;
import org.nonos.mesh.state.message.StreamMessage.Role;

/** Writes and reads the bodies of GET_HAVE and HAVE for {@link StreamCodec}. The longest HAVE fits into one cell. */
public final class SwarmCodec {

    public static final int PAGE_GENERATIONS = 4_096;

    /** A bitmap covers two pages, so that a fetch at the end of one page can already work on the next. */
    public static final int BITMAP_GENERATIONS = 2 * PAGE_GENERATIONS;

    public static final int MAX_REFERRALS = 16;
    public static final int MAX_SHARDS_PER_SECOND = 65_535;

    private static final List<Need> NEEDS = List.of(Need.UNAWARE, Need.UNSENT, Need.MISSING, Need.EVERYTHING);
    private static final List<Role> ROLES = List.of(Role.HOLDER, Role.BUSY_HOLDER, Role.MEMBER);

    private SwarmCodec() {}

    static void write(ByteWriter writer, GetHave asked) {
        writer.bytes32(asked.capsuleId())
                .i64(asked.ticket())
                .u8(NEEDS.indexOf(asked.need()))
                .u16(asked.page())
                .var(asked.offer());
    }

    static GetHave readGetHave(ByteReader reader, int request) {
        return new GetHave(
                request,
                reader.bytes32(),
                reader.i64(),
                StreamCodec.readOneOf(reader, NEEDS),
                reader.u16(),
                reader.var(SwarmOffer.BYTES));
    }

    static void write(ByteWriter writer, Have have) {
        writer.u8(ROLES.indexOf(have.role()))
                .u8(have.admitted() ? 1 : 0)
                .u16(have.shardsPerSecond())
                .var(have.generations().toByteArray())
                .u8(have.referrals().size());
        have.referrals().forEach(writer::bytes);
    }

    static Have readHave(ByteReader reader, int request) {
        return new Have(
                request,
                StreamCodec.readOneOf(reader, ROLES),
                reader.flag(),
                reader.u16(),
                readBitmap(reader),
                readReferrals(reader));
    }

    private static BitSet readBitmap(ByteReader reader) {
        byte[] bytes = reader.var(BITMAP_GENERATIONS / Byte.SIZE);
        if (bytes.length > 0 && bytes[bytes.length - 1] == 0) {
            reader.fail("not-canonical", "the bitmap ends with a zero byte");
        }
        return BitSet.valueOf(bytes);
    }

    private static List<byte[]> readReferrals(ByteReader reader) {
        int count = reader.u8();
        if (count > MAX_REFERRALS) {
            reader.fail("bad-count", count + " referrals, at most " + MAX_REFERRALS);
        }
        List<byte[]> referrals = new ArrayList<>();
        for (int i = 0; i < count && !reader.failed(); i++) {
            referrals.add(reader.bytes(SwarmOffer.BYTES));
        }
        return referrals;
    }
}
