package org.nonos.mesh.fuzz;

import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.nonos.mesh.gateway.overlay.TransportMethod;
import org.nonos.mesh.gateway.radio.Carousel;
import org.nonos.mesh.gateway.radio.KissTnc;
import org.nonos.mesh.gateway.radio.Modem;
import org.nonos.mesh.gateway.radio.OwnBeacon;
import org.nonos.mesh.gateway.radio.PortAddress;
import org.nonos.mesh.gateway.radio.RNode;
import org.nonos.mesh.gateway.radio.Region;
import org.nonos.mesh.gateway.radio.SignedSymbol;
import org.nonos.mesh.protocol.air.AirFrame;
import org.nonos.mesh.protocol.air.AirSymbol;
import org.nonos.mesh.protocol.air.Cargo;
import org.nonos.mesh.protocol.air.FrameFile;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;

/** What comes by radio, in files of frames, and from the programs that carry links. */
final class AirTargets {

    private static final Realm REALM = new Realm("fuzz");

    /** A table of symbols, or the buffers of a modem, beside the checks of signatures. */
    private static final Bound STATION = new Bound(256 * 1_024, 256);

    private AirTargets() {}

    static List<Target<?>> all() {
        Cargo capsule = new Cargo.Capsule(Samples.bytes(40, 1), List.of(Samples.bytes(20, 2)), Samples.bytes(200, 3));
        Carousel carousel = new Carousel(REALM, capsule, 200, new Random(1));
        List<byte[]> frames = new OwnBeacon(REALM, Samples.KEY, List.of(new Endpoint("192.0.2.7", 1)), 0)
                .file(carousel, 0, Samples.TIME)
                .toList();
        ByteWriter file = new ByteWriter();
        frames.forEach(file::bytes);
        AirSymbol symbol = carousel.next(Samples.KEY);
        return Stream.<Target<?>>concat(
                        Stream.of(
                                Target.of("air-frame", AirFrame.MAX_BYTES + 8, AirFrame::decode, "AirFrame.decode")
                                        .holding(Oracle.settles(AirFrame::encode))
                                        .seededWith(frames.get(0), frames.get(1)),
                                Target.of("frame-file", 4_096, FrameFile::read, "FrameFile.read")
                                        .within(STATION)
                                        .seededWith(file.toArray(), Samples.text(FrameFile.text(symbol))),
                                Target.<List<SignedSymbol>>of(
                                                "air-journal",
                                                1_024,
                                                bytes -> Decoded.ok(SignedSymbol.ofJournal(bytes)),
                                                "SignedSymbol.ofJournal")
                                        .within(STATION)
                                        .seededWith(new SignedSymbol(Samples.KEY.nodeId(), symbol).encode()),
                                modem(
                                        "rnode",
                                        () -> new RNode(Region.EU868, 9, 14),
                                        new RNode(Region.EU868, 9, 14).setup(),
                                        "RNode.read"),
                                modem(
                                        "kiss-tnc",
                                        () -> new KissTnc("", 1_200),
                                        new KissTnc("N0CALL", 1_200).wrap(frames.get(1)),
                                        "KissTnc.read"),
                                Target.<PortAddress>of(
                                                "radio-port",
                                                256,
                                                bytes -> PortAddress.parse(Samples.text(bytes)),
                                                "PortAddress.parse")
                                        .holding(Oracle.settles(it -> Samples.text(it.text())))
                                        .seededWith(
                                                Samples.text("rnode:/dev/ttyACM0"), Samples.text("udp:[ff02::1]:4433")),
                                Target.<TransportMethod>of(
                                                "transport-method",
                                                1_024,
                                                bytes -> TransportMethod.parse(Samples.text(bytes)),
                                                "TransportMethod.parse")
                                        .seededWith(
                                                Samples.text("CMETHOD obfs4 socks5 127.0.0.1:9"),
                                                Samples.text("SMETHOD obfs4 [::]:9 ARGS:cert=a,iat-mode=0"))),
                        Stream.of(
                                        capsule,
                                        new Cargo.Records(List.of(Samples.bytes(30, 4))),
                                        new Cargo.Invite("nonos-mesh:1:a"))
                                .map(AirTargets::cargo))
                .toList();
    }

    private static Target<Cargo> cargo(Cargo seed) {
        return Target.<Cargo>of(
                        "cargo-" + seed.kind().id(), 2_048, bytes -> Cargo.decode(seed.kind(), bytes), "Cargo.decode")
                .holding(Oracle.canonical(Cargo::encode))
                .seededWith(seed.encode());
    }

    private static Target<List<byte[]>> modem(String name, Supplier<Modem> modem, byte[] seed, String covers) {
        return Target.<List<byte[]>>of(
                        name, 2_048, bytes -> Decoded.ok(modem.get().read(bytes)), covers)
                .within(STATION)
                .seededWith(seed);
    }
}
