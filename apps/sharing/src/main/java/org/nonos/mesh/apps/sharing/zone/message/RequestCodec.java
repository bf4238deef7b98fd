package org.nonos.mesh.apps.sharing.zone.message;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.rollout.report.ReportRemoval;
import org.nonos.mesh.rollout.report.ReportTopic;
import org.nonos.mesh.rollout.report.SealedReport;
import org.nonos.mesh.zone.NamedKey;
import org.nonos.mesh.zone.Ticket;
import org.nonos.mesh.zone.WebConsent;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneId;
import org.nonos.mesh.zone.ZoneVersion;

/** The bytes of requests. Decoding verifies the signatures of heads, holder records and manifests. */
public final class RequestCodec {
    /** Of a message in either direction. */
    public static final int MAX_BYTES = PackChunk.BYTES + 64;

    /** The refusal of a request that a later release may define. */
    public static final String UNKNOWN_TYPE = "unknown-type";

    static final int MAX_PACKS = 64;

    private static final int GET_HEAD = 1;
    private static final int PUT_HEAD = 2;
    private static final int KEEP = 3;
    private static final int PUT_CHUNK = 4;
    private static final int GET_CHUNK = 5;
    private static final int CHECK_TICKET = 6;
    private static final int PUT_KEY = 7;
    private static final int GET_KEY = 8;
    private static final int AWAIT_HEAD = 9;
    private static final int CHECK_WEB = 10;
    private static final int SET_WEB = 11;
    private static final int PUT_DRAFT = 12;
    private static final int PROVE_DRAFT = 13;
    private static final int ABANDON = 14;
    private static final int PUT_REPORT = 15;
    private static final int GET_REPORTS = 16;
    private static final int REMOVE_REPORTS = 17;
    private static final int AWAIT_REPORTS = 18;

    /** By their number on the wire. */
    private static final List<ZoneRequest.Mode> MODES =
            List.of(ZoneRequest.Mode.UPLOAD, ZoneRequest.Mode.FETCH, ZoneRequest.Mode.TEMPORARY);

    private RequestCodec() {}

    /** Whether decoding or answering takes milliseconds. */
    public static boolean carriesHead(byte[] message) {
        return message.length > 0
                && (message[0] == PUT_HEAD
                        || message[0] == KEEP
                        || message[0] == SET_WEB
                        || message[0] == REMOVE_REPORTS);
    }

    /** The ticket secret in a KEEP, without verifying anything. */
    public static Optional<byte[]> claimedTicket(byte[] message) {
        ByteReader in = new ByteReader(message);
        if (in.u8() != KEEP) {
            return Optional.empty();
        }
        in.bytes(ZoneHead.BYTES + 1);
        return Optional.of(in.var(Ticket.SECRET_BYTES));
    }

    /** The zone of a PUT_HEAD or SET_WEB, likewise. */
    public static Optional<ZoneId> claimedZone(byte[] message) {
        ByteReader in = new ByteReader(message);
        return switch (in.u8()) {
            case PUT_HEAD ->
                ZoneHead.decodeStored(in.bytes(ZoneHead.BYTES)).asOptional().map(ZoneHead::zone);
            case SET_WEB -> zone(in).asOptional();
            default -> Optional.empty();
        };
    }

    public static byte[] encode(ZoneRequest request) {
        ByteWriter out = new ByteWriter();
        switch (request) {
            case ZoneRequest.GetHead it ->
                out.u8(GET_HEAD).bytes(it.zone().toArray()).bytes32(it.known());
            case ZoneRequest.PutHead it ->
                Fields.writeRecords(out.u8(PUT_HEAD).bytes(it.head().encode()), it.holders(), Holder::encode);
            case ZoneRequest.Keep it -> {
                out.u8(KEEP)
                        .bytes(it.head().encode())
                        .u8(MODES.indexOf(it.mode()))
                        .var(it.ticket());
                Fields.writeRecords(out, it.manifests(), Manifest::encode);
            }
            case ZoneRequest.Abandon it ->
                out.u8(ABANDON).bytes(it.zone().toArray()).var(it.ticket()).bytes32(it.head());
            case ZoneRequest.PutChunk it ->
                write(out.u8(PUT_CHUNK), it.zone(), it.id()).bytes(it.chunk().bytes());
            case ZoneRequest.PutDraft it ->
                write(out.u8(PUT_DRAFT), it.draft()).u32(it.index()).bytes(it.content());
            case ZoneRequest.ProveDraft it ->
                Fields.writeList(
                        write(out.u8(PROVE_DRAFT), it.draft())
                                .bytes32(it.first().pack())
                                .u32(it.first().index()),
                        it.proofs(),
                        out::bytes);
            case ZoneRequest.GetChunk it -> write(out.u8(GET_CHUNK), it.zone(), it.id());
            case ZoneRequest.CheckWeb it -> out.u8(CHECK_WEB).var(it.ticket());
            case ZoneRequest.SetWeb(WebConsent it) ->
                out.u8(SET_WEB)
                        .bytes(it.zone().toArray())
                        .u8(it.given() ? 1 : 0)
                        .bytes(it.signature());
            case ZoneRequest.CheckTicket it -> out.u8(CHECK_TICKET).var(it.ticket());
            case ZoneRequest.PutKey it ->
                out.u8(PUT_KEY).bytes(it.zone().toArray()).var(it.ticket()).bytes(it.sealed());
            case ZoneRequest.AwaitHead it ->
                out.u8(AWAIT_HEAD)
                        .bytes(it.zone().toArray())
                        .u32(it.known().epoch())
                        .u32(it.known().revision());
            case ZoneRequest.PutReport it -> it.report().write(out.u8(PUT_REPORT));
            case ZoneRequest.AwaitReports it ->
                it.topic().write(out.u8(AWAIT_REPORTS)).u63(it.cursor());
            case ZoneRequest.GetReports it ->
                it.topic().write(out.u8(GET_REPORTS)).u63(it.cursor());
            case ZoneRequest.RemoveReports(ZoneHead head, ReportRemoval it) -> {
                it.topic().write(out.u8(REMOVE_REPORTS).bytes(head.encode()));
                Fields.writeList(out, it.slots(), out::bytes32);
                out.u63(it.untilMillis()).bytes(it.signature());
            }
            case ZoneRequest.GetKey it -> out.u8(GET_KEY).var(it.ticket()).bytes32(it.after());
        }
        return out.toArray();
    }

    private static ByteWriter write(ByteWriter out, ZoneId zone, ChunkId id) {
        return out.bytes(zone.toArray()).bytes32(id.pack()).u32(id.index());
    }

    public static Decoded<ZoneRequest> decode(byte[] message) {
        ByteReader in = new ByteReader(message);
        Decoded<ZoneRequest> request = switch (in.u8()) {
            case GET_HEAD -> zone(in).then(zone -> Decoded.ok(new ZoneRequest.GetHead(zone, in.bytes32())));
            case PUT_HEAD -> head(in).then(head -> Decoded.ok(new ZoneRequest.PutHead(head, Fields.readHolders(in))));
            case KEEP -> head(in).then(head -> keep(head, in));
            case ABANDON ->
                zone(in).then(zone ->
                        Decoded.ok(new ZoneRequest.Abandon(zone, in.var(Ticket.SECRET_BYTES), in.bytes32())));
            case PUT_CHUNK -> zone(in).then(zone -> putChunk(zone, in));
            case PUT_DRAFT ->
                draft(in)
                        .then(draft -> Decoded.ok(new ZoneRequest.PutDraft(
                                draft,
                                Fields.readCount(in, PackChunk.MAX_PER_PACK - 1),
                                in.bytes(ShardLayout.CHUNK_BYTES))));
            case PROVE_DRAFT ->
                draft(in)
                        .then(draft -> Decoded.ok(new ZoneRequest.ProveDraft(
                                draft,
                                chunkId(in),
                                Fields.readList(
                                        in,
                                        ZoneRequest.ProveDraft.MAX_PROOFS,
                                        () -> in.bytes(PackChunk.PROOF_BYTES)))));
            case GET_CHUNK -> zone(in).then(zone -> Decoded.ok(new ZoneRequest.GetChunk(zone, chunkId(in))));
            case CHECK_WEB -> Decoded.ok(new ZoneRequest.CheckWeb(in.var(Ticket.SECRET_BYTES)));
            case SET_WEB -> zone(in).then(zone -> setWeb(zone, in));
            case CHECK_TICKET -> Decoded.ok(new ZoneRequest.CheckTicket(in.var(Ticket.SECRET_BYTES)));
            case PUT_KEY ->
                zone(in).then(zone -> Decoded.ok(
                        new ZoneRequest.PutKey(in.var(Ticket.SECRET_BYTES), zone, in.bytes(NamedKey.SEALED_BYTES))));
            case AWAIT_HEAD -> zone(in).then(zone -> awaitHead(zone, in.u32(), in.u32()));
            case GET_KEY -> Decoded.ok(new ZoneRequest.GetKey(in.var(Ticket.SECRET_BYTES), in.bytes32()));
            case PUT_REPORT -> Decoded.ok(new ZoneRequest.PutReport(SealedReport.read(in)));
            case AWAIT_REPORTS -> Decoded.ok(new ZoneRequest.AwaitReports(ReportTopic.read(in), in.u63()));
            case GET_REPORTS -> Decoded.ok(new ZoneRequest.GetReports(ReportTopic.read(in), in.u63()));
            case REMOVE_REPORTS -> head(in).then(head -> Decoded.ok(new ZoneRequest.RemoveReports(head, removal(in))));
            default -> Decoded.refused(UNKNOWN_TYPE, "no such request");
        };
        return request.then(it -> in.finish(() -> it));
    }

    private static Decoded<ZoneRequest> keep(ZoneHead head, ByteReader in) {
        int mode = in.u8();
        byte[] ticket = in.var(Ticket.SECRET_BYTES);
        List<Manifest> manifests = Fields.readRecords(in, head.packs().size(), Manifest.MAX_BYTES, Manifest::decode);
        boolean valid = mode < MODES.size()
                && manifests.stream().map(Manifest::capsuleId).toList().equals(head.packs())
                && manifests.stream().allMatch(it -> it.description().layout().chunks() <= PackChunk.MAX_PER_PACK);
        return valid
                ? Decoded.ok(new ZoneRequest.Keep(head, MODES.get(mode), ticket, manifests))
                : Decoded.refused("bad-keep", "the mode is unknown, or the manifests are not those of the packs");
    }

    private static Decoded<ZoneRequest> putChunk(ZoneId zone, ByteReader in) {
        ChunkId id = chunkId(in);
        byte[] chunk = in.bytes(PackChunk.BYTES);
        return in.finish(() -> new ZoneRequest.PutChunk(zone, id, new PackChunk(chunk)));
    }

    private static Decoded<ZoneRequest> awaitHead(ZoneId zone, long epoch, long revision) {
        return Math.min(epoch, revision) < 1
                ? Decoded.refused("bad-version", "epoch and revision begin at 1")
                : Decoded.ok(new ZoneRequest.AwaitHead(zone, new ZoneVersion(epoch, revision)));
    }

    private static Decoded<ZoneRequest> setWeb(ZoneId zone, ByteReader in) {
        int given = in.u8();
        return given > 1
                ? Decoded.refused("bad-consent", "consent is 0 or 1")
                : Decoded.ok(
                        new ZoneRequest.SetWeb(new WebConsent(zone, given == 1, in.bytes(WebConsent.SIGNATURE_BYTES))));
    }

    private static ByteWriter write(ByteWriter out, DraftId draft) {
        return out.bytes(draft.zone().toArray()).var(draft.ticket());
    }

    private static ReportRemoval removal(ByteReader in) {
        return new ReportRemoval(
                ReportTopic.read(in),
                Fields.readList(in, ZoneRequest.RemoveReports.MAX_SLOTS, in::bytes32),
                in.u63(),
                in.bytes(ReportRemoval.SIGNATURE_BYTES));
    }

    private static Decoded<DraftId> draft(ByteReader in) {
        return zone(in).then(zone -> Decoded.ok(new DraftId(in.var(Ticket.SECRET_BYTES), zone)));
    }

    private static ChunkId chunkId(ByteReader in) {
        return new ChunkId(in.bytes32(), Fields.readCount(in, PackChunk.MAX_PER_PACK - 1));
    }

    private static Decoded<ZoneId> zone(ByteReader in) {
        return ZoneId.decode(in.bytes(ZoneId.BYTES));
    }

    private static Decoded<ZoneHead> head(ByteReader in) {
        return ZoneHead.decode(in.bytes(ZoneHead.BYTES));
    }
}
