package org.nonos.mesh.gateway.radio;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.air.AirBeacon;
import org.nonos.mesh.protocol.air.AirSymbol;
import org.nonos.mesh.protocol.air.ObjectHead;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.Bytes32;

/** What this station says of itself, and the frames of a file. */
public final class OwnBeacon {

    /** A stream that is joined late brings the station's key within so many frames. */
    private static final int FILE_FRAMES_PER_BEACON = 64;

    private static final int LEAST_EXTRA_SYMBOLS = 4;

    private final Realm realm;
    private final Signer signer;
    private final List<Endpoint> endpoints;
    private Optional<NodeRecord> record = Optional.empty();
    private long sequence;

    /** @param sequence the last that an earlier run has used */
    public OwnBeacon(Realm realm, Signer signer, List<Endpoint> endpoints, long sequence) {
        this.realm = realm;
        this.signer = signer;
        this.endpoints = endpoints;
        this.sequence = sequence;
    }

    /** This node's newest record, as discovery has signed it. */
    public void describe(byte[] signedRecord) {
        record = NodeRecord.decode(signedRecord).asOptional();
    }

    public Optional<NodeRecord> record() {
        return record;
    }

    public long sequence() {
        return sequence;
    }

    Signer signer() {
        return signer;
    }

    /** Of a beacon. */
    int bytes() {
        return 148
                + endpoints.stream()
                        .mapToInt(endpoint -> endpoint.encode().length)
                        .sum();
    }

    /** It holds for four intervals. */
    AirBeacon next(Collection<NodeId> heard, long intervalMillis, long wallMillis) {
        long seconds = Math.clamp(wallMillis / 1_000, 0, 0xffff_ffffL);
        sequence = Math.min(AirBeacon.MAX_SEQUENCE, Math.max(sequence + 1, seconds));
        int lifetimeClass = Long.SIZE - Long.numberOfLeadingZeros(4 * intervalMillis / 60_000);
        Optional<NodeFacts> facts = record.map(NodeRecord::facts);
        AirBeacon.Claim claim = new AirBeacon.Claim(
                signer.nodeId(),
                sequence,
                seconds,
                Math.min(lifetimeClass, AirBeacon.MAX_LIFETIME_CLASS),
                facts.map(it -> (int) it.capabilities() & 0xff).orElse(0),
                facts.map(NodeFacts::storageClass).orElse(0),
                facts.map(NodeFacts::bandwidthClass).orElse(0),
                Arrays.copyOf(record.map(NodeRecord::hash).orElse(Bytes32.ZERO).toArray(), AirBeacon.HASH_BYTES),
                AirBeacon.digest(sequence, heard),
                endpoints);
        return AirBeacon.sign(realm, claim, signer);
    }

    /**
     * Frames of one length for any transmitter, with a beacon first, last and now and then between. It signs each as it is taken.
     *
     * @param extraPercent symbols beyond those that are needed
     */
    public Stream<byte[]> file(Carousel carousel, int extraPercent, long wallMillis) {
        ObjectHead head = carousel.head();
        byte[] beacon =
                Arrays.copyOf(next(List.of(), 0, wallMillis).encode(), head.symbolBytes() + AirSymbol.OVERHEAD_BYTES);
        int symbols = head.symbols() + Math.max(LEAST_EXTRA_SYMBOLS, Math.ceilDiv(head.symbols() * extraPercent, 100));
        int frames = symbols + Math.ceilDiv(symbols, FILE_FRAMES_PER_BEACON - 1) + 1;
        return IntStream.range(0, frames)
                .mapToObj(at -> at % FILE_FRAMES_PER_BEACON == 0 || at == frames - 1
                        ? beacon
                        : carousel.next(signer).encode());
    }
}
