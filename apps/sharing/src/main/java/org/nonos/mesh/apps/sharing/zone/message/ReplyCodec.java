package org.nonos.mesh.apps.sharing.zone.message;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.rollout.report.SealedReport;
import org.nonos.mesh.zone.NamedKey;
import org.nonos.mesh.zone.WebAddress;
import org.nonos.mesh.zone.ZoneHead;

/** The bytes of replies. Decoding verifies heads and holder records, but neither chunks nor reports. */
public final class ReplyCodec {
    private static final int DONE = 128;
    private static final int HEAD = 129;
    private static final int STORED = 131;
    private static final int CHUNK = 133;
    private static final int QUOTA = 134;
    private static final int KEY = 135;
    private static final int WEB = 137;
    private static final int REPORTS = 139;
    private static final int REFUSED = 255;

    /** By their number on the wire. */
    private static final List<ZoneReply.Refusal> REFUSALS = List.of(
            ZoneReply.Refusal.NOT_UNDERSTOOD,
            ZoneReply.Refusal.NOT_HELD,
            ZoneReply.Refusal.NO_CONSENT,
            ZoneReply.Refusal.FULL,
            ZoneReply.Refusal.OUTDATED,
            ZoneReply.Refusal.BUSY,
            ZoneReply.Refusal.INVALID,
            ZoneReply.Refusal.STORAGE_FAILED);

    private ReplyCodec() {}

    public static byte[] encode(ZoneReply reply) {
        ByteWriter out = new ByteWriter();
        switch (reply) {
            case ZoneReply.Done _ -> out.u8(DONE);
            case ZoneReply.Head it -> {
                Fields.writeRecords(out.u8(HEAD), it.head().stream().toList(), ZoneHead::encode);
                Fields.writeRecords(out.u8(it.holds() ? 1 : 0), it.holders(), Holder::encode);
            }
            case ZoneReply.Stored it -> Fields.writeList(out.u8(STORED), it.chunks(), count -> out.u32(count));
            case ZoneReply.Chunk it -> {
                return ByteBuffer.allocate(1 + PackChunk.BYTES)
                        .put((byte) CHUNK)
                        .put(it.chunk().bytes())
                        .array();
            }
            case ZoneReply.Quota it -> out.u8(QUOTA).u63(it.quotaBytes()).u63(it.usedBytes());
            case ZoneReply.Key it -> out.u8(KEY).bytes(it.head().encode()).var(it.sealed());
            case ZoneReply.Web it -> out.u8(WEB).text(it.address().url());
            case ZoneReply.Reports it -> {
                Fields.writeList(out.u8(REPORTS), it.reports(), report -> report.write(out));
                out.u63(it.cursor()).u8(it.overflow() ? 1 : 0);
            }
            case ZoneReply.Refusal it -> out.u8(REFUSED).u8(REFUSALS.indexOf(it));
        }
        return out.toArray();
    }

    public static Decoded<ZoneReply> decode(byte[] message) {
        ByteReader in = new ByteReader(message);
        int type = in.u8();
        if (type == CHUNK) {
            byte[] chunk = in.bytes(PackChunk.BYTES);
            return in.finish(() -> new ZoneReply.Chunk(new PackChunk(chunk)));
        }
        if (type == KEY) {
            Decoded<ZoneHead> head = ZoneHead.decode(in.bytes(ZoneHead.BYTES));
            byte[] sealed = in.var(NamedKey.SEALED_BYTES);
            return head.then(it -> in.finish(() -> new ZoneReply.Key(it, sealed)));
        }
        ZoneReply reply = switch (type) {
            case DONE -> new ZoneReply.Done();
            case HEAD ->
                new ZoneReply.Head(
                        Fields.readRecords(in, 1, ZoneHead.BYTES, ZoneHead::decode).stream()
                                .findFirst(),
                        below(in, 2) == 1,
                        Fields.readHolders(in));
            case STORED ->
                new ZoneReply.Stored(Fields.readList(
                        in, RequestCodec.MAX_PACKS, () -> Fields.readCount(in, PackChunk.MAX_PER_PACK)));
            case QUOTA -> new ZoneReply.Quota(in.u63(), in.u63());
            case WEB -> web(in);
            case REPORTS ->
                new ZoneReply.Reports(
                        Fields.readList(in, ZoneReply.Reports.PAGE_SIZE, () -> SealedReport.read(in)),
                        in.u63(),
                        below(in, 2) == 1);
            case REFUSED -> REFUSALS.get(below(in, REFUSALS.size()));
            default -> {
                in.fail(RequestCodec.UNKNOWN_TYPE, "no such reply");
                yield ZoneReply.Refusal.NOT_UNDERSTOOD;
            }
        };
        return in.finish(() -> reply);
    }

    private static ZoneReply web(ByteReader in) {
        String url = in.text(WebAddress.MAX_CHARS);
        Optional<ZoneReply> reply =
                WebAddress.of(url).filter(it -> it.url().equals(url)).map(ZoneReply.Web::new);
        if (reply.isEmpty()) {
            in.fail("bad-address", "this is no https address");
        }
        return reply.orElse(ZoneReply.Refusal.INVALID);
    }

    private static int below(ByteReader in, int limit) {
        int value = in.u8();
        if (value >= limit) {
            in.fail("number-too-large", value + " has no meaning here");
        }
        return value % limit;
    }
}
