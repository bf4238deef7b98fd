package org.nonos.mesh.fuzz;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.ChunkVerifier;
import org.nonos.mesh.apps.sharing.zone.message.DraftId;
import org.nonos.mesh.apps.sharing.zone.message.HolderRecords;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.message.ReplyCodec;
import org.nonos.mesh.apps.sharing.zone.message.RequestCodec;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.remote.BytePipe;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.capsule.ShardTree;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.rollout.report.FollowerDetails;
import org.nonos.mesh.rollout.report.FollowerReport;
import org.nonos.mesh.rollout.report.ReportKey;
import org.nonos.mesh.rollout.report.ReportRemoval;
import org.nonos.mesh.rollout.report.SealedReport;
import org.nonos.mesh.zone.HeadSettings;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.NamedKey;
import org.nonos.mesh.zone.PackSink;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.RootKey;
import org.nonos.mesh.zone.Ticket;
import org.nonos.mesh.zone.WebAddress;
import org.nonos.mesh.zone.WebConsent;
import org.nonos.mesh.zone.ZoneContent;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneVersion;

/** Messages of the stream service {@code zone}, chunk proofs, and tickets. */
final class MirrorTargets {
    private static final byte[] CONTENT = {1, 2, 3};
    private static final ShardLayout LAYOUT = new ShardLayout(CONTENT.length, Coding.FOUR_PLUS_TWO);
    private static final List<Bytes32> HASHES = ShardLayout.hashes(LAYOUT.shards(0, List.of(CONTENT)));
    private static final Manifest MANIFEST = PackSink.manifest(LAYOUT, ShardTree.leaf(HASHES), new Random(1));
    private static final ChunkId ID = new ChunkId(MANIFEST.capsuleId(), 0);
    private static final byte[] PROOF =
            new PackChunk.Proof(CONTENT.length, MANIFEST.encode(), HASHES.subList(1, 3), List.of()).encode();
    private static final Ticket TICKET = Ticket.generate(Samples.OTHER, new Random(1));

    private static final FollowerReport REPORT = new FollowerReport(
            "web-1",
            "seed",
            FollowerReport.State.FAILED,
            Optional.of(Samples.hash(2)),
            Optional.empty(),
            "1.0",
            ZoneVersion.FIRST,
            "The disk is full.");
    private static final ReportKey REPORT_KEY =
            new ReportKey(RootKey.generate(new Random(4)).address(), new Label("stable"));
    private static final SealedReport SEALED = REPORT_KEY.seal(
            REPORT,
            new IdentityKey(Samples.hash(1).toArray()),
            "follow",
            Samples.TIME,
            Samples.TIME + 1,
            new Random(5));

    private MirrorTargets() {}

    static List<Target<?>> all() {
        Random random = new Random(3);
        ZoneHead head = RootKey.generate(random)
                .newWorkingKey(1, random)
                .publish(
                        Optional.empty(),
                        new ZoneContent(Optional.empty(), Optional.empty(), Map.of()),
                        new HeadSettings(new Realm("fuzz"), 1_000, 5, List.of()),
                        Samples.TIME,
                        random)
                .asOptional()
                .orElseThrow();
        List<Holder> holders = List.of(HolderRecords.sign(
                head, Samples.TIME, new IdentityKey(Samples.hash(1).toArray())));
        return List.of(
                requests(head, holders),
                replies(head, holders),
                sealedKeys(random),
                sealedReports(),
                reportFields(),
                Target.<byte[]>of("zone-framing", 512, MirrorTargets::unframe, "BytePipe.readMessage")
                        .within(new Bound(2 * RequestCodec.MAX_BYTES, 4))
                        .seededWith(new byte[] {0, 0, 0, 1, 7}),
                Target.of("zone-stored-head", ZoneHead.BYTES + 8, ZoneHead::decodeStored, "ZoneHead.decodeStored")
                        .holding(Oracle.canonical(ZoneHead::encode))
                        .within(ZoneTargets.HYBRID)
                        .seededWith(head.encode()),
                Target.<Boolean>of(
                                "zone-chunk",
                                PackChunk.PROOF_BYTES,
                                MirrorTargets::verify,
                                "ChunkVerifier.verifies",
                                "PackChunk.proof")
                        .holding(Oracle.nothingBut(List.of(PROOF)))
                        .within(new Bound(1 << 20, 32))
                        .seededWith(PROOF),
                Target.<Ticket>of("zone-ticket", 512, bytes -> Ticket.parse(Samples.text(bytes)), "Ticket.parse")
                        .holding(Oracle.settles(it -> Samples.text(it.secretText())))
                        .within(Bound.TEXT)
                        .seededWith(
                                Samples.text(TICKET.secretText()),
                                Samples.text(TICKET.with(ZoneTargets.CONTACT).secretText())));
    }

    private static Target<?> sealedKeys(Random random) {
        byte[] sealed = new NamedKey(
                        new Petname("blog"), RootKey.generate(random).newWorkingKey(1, random))
                .seal(Samples.hash(1), random);
        return Target.<NamedKey>of(
                        "zone-sealed-key",
                        NamedKey.SEALED_BYTES + 8,
                        bytes -> NamedKey.unseal(bytes, Samples.hash(1)),
                        "NamedKey.unseal")
                .holding(Oracle.nothingBut(List.of(sealed)))
                .within(ZoneTargets.HYBRID)
                .seededWith(sealed);
    }

    private static Target<?> sealedReports() {
        byte[] genuine = written(SEALED::write);
        return Target.<ReportKey.Opened>of(
                        "zone-sealed-report",
                        genuine.length + 8,
                        MirrorTargets::openReport,
                        "ReportKey.open",
                        "SealedReport.read")
                .holding(Oracle.nothingBut(List.of(genuine)))
                .within(ZoneTargets.HYBRID)
                .seededWith(genuine);
    }

    private static Decoded<ReportKey.Opened> openReport(byte[] bytes) {
        return whole(bytes, SealedReport::read)
                .then(it -> REPORT_KEY
                        .open(it)
                        .map(Decoded::ok)
                        .orElseGet(() -> Decoded.refused("false-report", "the report does not open")));
    }

    /** Any holder of the link can seal whatever fields she likes. */
    private static Target<?> reportFields() {
        return Target.<FollowerReport>of(
                        "zone-report", 768, bytes -> whole(bytes, FollowerReport::read), "FollowerReport.read")
                .holding(Oracle.settles(it -> written(it::write)))
                .within(Bound.TEXT)
                .seededWith(
                        written(REPORT::write),
                        written(
                                REPORT.with(new FollowerDetails(true, false, 1, 2, 3, List.of(4L), Optional.empty()))
                                        ::write));
    }

    private static <T> Decoded<T> whole(byte[] bytes, Function<ByteReader, T> reader) {
        ByteReader in = new ByteReader(bytes);
        T value = reader.apply(in);
        return in.finish(() -> value);
    }

    private static byte[] written(Consumer<ByteWriter> writer) {
        ByteWriter out = new ByteWriter();
        writer.accept(out);
        return out.toArray();
    }

    private static Target<?> requests(ZoneHead head, List<Holder> holders) {
        return Target.of("zone-request", RequestCodec.MAX_BYTES, RequestCodec::decode, "RequestCodec.decode")
                .holding(Oracle.canonical(RequestCodec::encode))
                .within(ZoneTargets.HYBRID)
                .seededWith(Stream.of(
                                new ZoneRequest.GetHead(head.zone(), head.hash()),
                                new ZoneRequest.PutHead(head, holders),
                                new ZoneRequest.Keep(head, ZoneRequest.Mode.FETCH, TICKET.secret(), List.of()),
                                new ZoneRequest.PutChunk(head.zone(), ID, chunk(PROOF)),
                                new ZoneRequest.Abandon(head.zone(), TICKET.secret(), head.hash()),
                                new ZoneRequest.GetChunk(head.zone(), ID),
                                new ZoneRequest.AwaitHead(head.zone(), head.version()),
                                new ZoneRequest.PutDraft(
                                        new DraftId(TICKET.secret(), head.zone()),
                                        1,
                                        new byte[ShardLayout.CHUNK_BYTES]),
                                new ZoneRequest.ProveDraft(
                                        new DraftId(TICKET.secret(), head.zone()),
                                        ID,
                                        List.of(new byte[PackChunk.PROOF_BYTES])),
                                new ZoneRequest.PutKey(TICKET.secret(), head.zone(), new byte[NamedKey.SEALED_BYTES]),
                                new ZoneRequest.GetKey(TICKET.secret(), head.hash()),
                                new ZoneRequest.PutReport(SEALED),
                                new ZoneRequest.GetReports(REPORT_KEY.topic(), 7),
                                new ZoneRequest.RemoveReports(
                                        head,
                                        new ReportRemoval(
                                                REPORT_KEY.topic(),
                                                List.of(Samples.hash(3)),
                                                Samples.TIME,
                                                new byte[ReportRemoval.SIGNATURE_BYTES])),
                                new ZoneRequest.CheckWeb(TICKET.secret()),
                                new ZoneRequest.SetWeb(
                                        new WebConsent(head.zone(), true, new byte[WebConsent.SIGNATURE_BYTES])),
                                new ZoneRequest.CheckTicket(TICKET.secret()))
                        .map(RequestCodec::encode)
                        .toArray(byte[][]::new));
    }

    private static Target<?> replies(ZoneHead head, List<Holder> holders) {
        return Target.of("zone-reply", RequestCodec.MAX_BYTES, ReplyCodec::decode, "ReplyCodec.decode")
                .holding(Oracle.canonical(ReplyCodec::encode))
                .within(ZoneTargets.HYBRID)
                .seededWith(Stream.<ZoneReply>of(
                                new ZoneReply.Done(),
                                new ZoneReply.Head(Optional.of(head), true, List.of()),
                                new ZoneReply.Head(Optional.empty(), false, holders),
                                new ZoneReply.Stored(List.of(0, 7)),
                                new ZoneReply.Chunk(chunk(PROOF)),
                                new ZoneReply.Quota(9, 1),
                                new ZoneReply.Reports(List.of(SEALED), 7, true),
                                new ZoneReply.Key(head, CONTENT),
                                new ZoneReply.Web(new WebAddress("https://files.example.org/")),
                                ZoneReply.Refusal.FULL,
                                ZoneReply.Refusal.STORAGE_FAILED)
                        .map(ReplyCodec::encode)
                        .toArray(byte[][]::new));
    }

    /** Allocates what it is asked for before the bytes are there, as a real stream does. */
    private record ArrayPipe(DataInputStream in) implements BytePipe {
        @Override
        public byte[] readExactly(int count) throws IOException {
            byte[] bytes = new byte[count];
            in.readFully(bytes);
            return bytes;
        }

        @Override
        public void write(byte[] bytes) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {}
    }

    private static Decoded<byte[]> unframe(byte[] stream) {
        try {
            return Decoded.ok(new ArrayPipe(new DataInputStream(new ByteArrayInputStream(stream))).readMessage());
        } catch (IOException e) {
            return Decoded.refused("bad-frame", "the stream ends here");
        }
    }

    private static Decoded<Boolean> verify(byte[] proof) {
        return proof.length == PackChunk.PROOF_BYTES && new ChunkVerifier().verifies(ID, chunk(proof))
                ? Decoded.ok(true)
                : Decoded.refused("false-chunk", "the proof does not hold");
    }

    private static PackChunk chunk(byte[] proof) {
        return new PackChunk(
                ByteBuffer.allocate(PackChunk.BYTES).put(proof).put(CONTENT).array());
    }
}
