package org.nonos.mesh.fuzz;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.gateway.identity.SealedSeed;
import org.nonos.mesh.gateway.link.RateProbe;
import org.nonos.mesh.gateway.multiplex.MultiplexRecord;
import org.nonos.mesh.gateway.portmap.Mapping;
import org.nonos.mesh.gateway.portmap.PortControl;
import org.nonos.mesh.gateway.service.link.FrameDecoder;
import org.nonos.mesh.gateway.service.socks.SocksRequest;
import org.nonos.mesh.gateway.stream.BondMessage;
import org.nonos.mesh.gateway.stream.MessageReader;
import org.nonos.mesh.gateway.stream.Slice;
import org.nonos.mesh.onion.cell.Cell;
import org.nonos.mesh.onion.cell.CellArena;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.protocol.layer.Frame;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.rendezvous.Introduction;
import org.nonos.mesh.rendezvous.SealedRecords;
import org.nonos.mesh.rendezvous.ServiceRequest;
import org.nonos.mesh.rendezvous.TicketedIntroduction;

/** What comes over links, from programs by SOCKS, to onion services, and from the key file. */
final class GatewayTargets {

    private static final byte[] STREAM_KEY = Samples.bytes(SealedRecords.KEY_BYTES, 110);
    private static final int MAX_FIRST_FRAME_BYTES = 4_096;

    private GatewayTargets() {}

    static List<Target<?>> all() {
        return List.of(
                introduction(),
                multiplexRecord(),
                probeReport(),
                request(),
                seed(),
                record(),
                frames(),
                socks(),
                stream(),
                router());
    }

    /** As an answer of PCP, and as the two of NAT-PMP. */
    private static Target<List<Mapping>> router() {
        return Target.<List<Mapping>>of(
                        "router-answer",
                        1_500,
                        input -> Decoded.ok(List.of(
                                PortControl.readPcp(input, new byte[PortControl.NONCE_BYTES]),
                                PortControl.readNatPmp(
                                        input, Arrays.copyOfRange(input, Math.min(12, input.length), input.length)))),
                        "PortControl.readPcp",
                        "PortControl.readNatPmp")
                .seededWith(
                        HexFormat.of()
                                .parseHex("0281000000001c20" + "00".repeat(28) + "060000009e3f9e3f" + "00".repeat(10)
                                        + "ffffcb007101"),
                        HexFormat.of().parseHex("0080000000000001cb007101" + "00820000000000019e3f9e3f00001c20"));
    }

    private static Target<Integer> probeReport() {
        return Target.of("probe-report", 8, RateProbe::decodeReport, "RateProbe.decodeReport")
                .holding(Oracle.settles(rate -> new ByteWriter().u32(rate).toArray()))
                .seededWith(new byte[] {0, 7, 0, 0});
    }

    private static Target<MultiplexRecord> multiplexRecord() {
        return Target.of("multiplex-record", 512, MultiplexRecord::decode, "MultiplexRecord.decode")
                .holding(Oracle.canonical(MultiplexRecord::encode))
                .seededWith(new MultiplexRecord(
                                3,
                                List.of(
                                        new MultiplexRecord.Frame(MultiplexRecord.Kind.OPEN, 2, new byte[2]),
                                        new MultiplexRecord.Frame(MultiplexRecord.Kind.DATA, 2, new byte[9])))
                        .encode());
    }

    private static Target<TicketedIntroduction> introduction() {
        return Target.of(
                        "introduction",
                        112,
                        TicketedIntroduction::decode,
                        "Introduction.decode",
                        "TicketedIntroduction.decode")
                .holding(Oracle.canonical(TicketedIntroduction::encode))
                .seededWith(new TicketedIntroduction(
                                Introduction.at(Samples.OTHER, Samples.hash(111), 80, Samples.TIME),
                                Optional.of(Samples.hash(112)))
                        .encode());
    }

    private static Target<ServiceRequest> request() {
        return Target.of("service-request", 9_000, ServiceRequest::decode, "ServiceRequest.decode")
                .holding(Oracle.canonical(ServiceRequest::encode))
                .seededWith(
                        new ServiceRequest.Publish(Samples.bytes(60, 112)).encode(),
                        new ServiceRequest.Fetch(Samples.OTHER).encode(),
                        new ServiceRequest.Establish(Samples.OTHER).encode(),
                        new ServiceRequest.Introduce(Samples.OTHER, Samples.bytes(60, 113)).encode(),
                        new ServiceRequest.Await(Samples.hash(114)).encode(),
                        new ServiceRequest.Join(Samples.hash(115)).encode());
    }

    /** The key file; it is never unsealed here, which takes 64 MiB by design. */
    private static Target<SealedSeed> seed() {
        SealedSeed seed = new SealedSeed(
                SealedSeed.MEMORY_KIB,
                SealedSeed.ITERATIONS,
                SealedSeed.LANES,
                Samples.bytes(SealedSeed.SALT_BYTES, 116),
                Samples.bytes(SealedSeed.NONCE_BYTES, 117),
                Samples.bytes(48, 118));
        return Target.of("identity-key-file", 120, SealedSeed::decode, "SealedSeed.decode")
                .holding(Oracle.canonical(SealedSeed::encode))
                .seededWith(seed.encode());
    }

    private static Target<byte[]> record() {
        byte[] text = Samples.bytes(100, 119);
        byte[] sealed = new SealedRecords(STREAM_KEY).seal(text, 0, text.length);
        byte[] record = Arrays.copyOfRange(sealed, 2, sealed.length);
        return Target.<byte[]>of(
                        "sealed-record",
                        Cell.PAYLOAD_BYTES,
                        input -> new SealedRecords(STREAM_KEY).open(input),
                        "SealedRecords.open")
                .holding(Oracle.nothingBut(List.of(record)))
                .within(Bound.SIGNED)
                .seededWith(record);
    }

    /** A link's stream of frames: what comes out, put together again, is what went in. */
    private static Target<byte[]> frames() {
        byte[] hello = frame(Layer.GATEWAY.wireNumber(), 1, Samples.bytes(40, 120));
        byte[] empty = frame(9, 255, new byte[0]);
        byte[] cell = frame(Layer.CELL_WIRE_NUMBER, 0, new byte[Cell.CELL_BYTES]);
        return Target.of("link-frames", 6_000, GatewayTargets::cut, "FrameDecoder.decode")
                .holding((decoder, input, answer) -> {
                    if (answer instanceof Decoded.Ok<byte[]>(byte[] again)
                            && !Arrays.equals(again, 0, again.length, input, 0, again.length)) {
                        throw new Finding("frames that do not come out as they went in");
                    }
                })
                // A channel for each input, which a link has once.
                .within(new Bound(256 * 1_024, 64))
                .seededWith(hello, joined(hello, empty, hello), joined(hello, cell));
    }

    private static Decoded<byte[]> cut(byte[] input) {
        EmbeddedChannel channel = new EmbeddedChannel(new FrameDecoder(MAX_FIRST_FRAME_BYTES, new CellArena(1)));
        try {
            channel.writeInbound(Unpooled.wrappedBuffer(input.clone()));
            List<byte[]> out = new ArrayList<>();
            for (Object next = channel.readInbound(); next != null; next = channel.readInbound()) {
                switch (next) {
                    case Frame frame -> out.add(frame(frame.layer(), frame.message(), frame.payload()));
                    // A cell's message number is not looked at.
                    case byte[] cell -> out.add(frame(Layer.CELL_WIRE_NUMBER, input[joined(out).length + 5], cell));
                    default -> throw new Finding("neither a frame nor a cell came out");
                }
            }
            return Decoded.ok(joined(out));
        } catch (FrameDecoder.RefusedFrame e) {
            return Decoded.refused(e.code(), "");
        } finally {
            closeQuietly(channel);
        }
    }

    private static void closeQuietly(EmbeddedChannel channel) {
        try {
            channel.finishAndReleaseAll();
        } catch (FrameDecoder.RefusedFrame e) {
            // It says so again when the channel ends.
        }
    }

    private static byte[] frame(int layer, int message, byte[] payload) {
        return new ByteWriter(6 + payload.length)
                .u32(Frame.HEAD_BYTES + payload.length)
                .u8(layer)
                .u8(message & 0xff)
                .bytes(payload)
                .toArray();
    }

    /** A program on this machine is no peer, but may be anything. */
    private static Target<SocksRequest> socks() {
        byte[] host = Samples.text(Samples.OTHER.onionAddress().text());
        byte[] destination = new ByteWriter()
                .bytes(new byte[] {5, 1, 0, 3, (byte) host.length})
                .bytes(host)
                .u16(80)
                .toArray();
        return Target.of("socks-request", 1_024, GatewayTargets::asked, "SocksRequest.read")
                .seededWith(
                        joined(new byte[] {5, 1, 0}, destination),
                        joined(new byte[] {5, 2, 0, 2, 1, 1, 'u', 2, 'p', 'w'}, destination));
    }

    private static Decoded<SocksRequest> asked(byte[] input) {
        try {
            return Decoded.ok(SocksRequest.read(new ByteArrayInputStream(input), OutputStream.nullOutputStream()));
        } catch (SocksRequest.Refused e) {
            return Decoded.refused(e.code(), "");
        } catch (IOException e) {
            throw new Finding("neither a request nor a refusal: " + e);
        }
    }

    /** The messages of a stream's leg; what a cut leaves of a segment is a segment of its own. */
    private static Target<List<BondMessage>> stream() {
        byte[] segment = new byte[BondMessage.SEGMENT_HEAD_BYTES + 40];
        BondMessage.writeHead(segment, 7, 40);
        return Target.of("stream-messages", 4_096, GatewayTargets::read, "MessageReader.read")
                .holding(Oracle.settles(messages ->
                        joined(whole(messages).stream().map(BondMessage::encode).toList())))
                .seededWith(
                        joined(new BondMessage.Received(47, 100_000).encode(), segment),
                        joined(segment, new BondMessage.End(47).encode()),
                        joined(
                                new BondMessage.Ping(5).encode(),
                                new BondMessage.Pong(5).encode(),
                                new BondMessage.Drain().encode(),
                                new BondMessage.Reset(EndReason.TIMEOUT).encode()));
    }

    private static Decoded<List<BondMessage>> read(byte[] input) {
        MessageReader reader = new MessageReader();
        int half = input.length / 2;
        return reader.read(Arrays.copyOf(input, half))
                .then(first -> reader.read(Arrays.copyOfRange(input, half, input.length))
                        .then(second -> {
                            List<BondMessage> all = new ArrayList<>(first);
                            all.addAll(second);
                            return Decoded.ok(all);
                        }));
    }

    /** A segment comes out in as many parts as its bytes came in, and where those were cut is not its encoding's. */
    private static List<BondMessage> whole(List<BondMessage> messages) {
        List<BondMessage> whole = new ArrayList<>();
        for (BondMessage message : messages) {
            if (message instanceof BondMessage.Segment(long position, Slice bytes)
                    && !whole.isEmpty()
                    && whole.getLast() instanceof BondMessage.Segment(long before, Slice first)
                    && before + first.length() == position) {
                byte[] both = joined(bytes(first), bytes(bytes));
                whole.set(whole.size() - 1, new BondMessage.Segment(before, new Slice(both, 0, both.length)));
            } else {
                whole.add(message);
            }
        }
        return whole;
    }

    private static byte[] bytes(Slice slice) {
        return Arrays.copyOfRange(slice.array(), slice.offset(), slice.offset() + slice.length());
    }

    private static byte[] joined(byte[]... parts) {
        return joined(List.of(parts));
    }

    private static byte[] joined(List<byte[]> parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        parts.forEach(all::writeBytes);
        return all.toByteArray();
    }
}
