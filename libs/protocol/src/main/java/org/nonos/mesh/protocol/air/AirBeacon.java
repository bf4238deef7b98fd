package org.nonos.mesh.protocol.air;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.SignatureDomain;
import org.nonos.mesh.protocol.identity.Signatures;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/** A station says who it is: 148 bytes, and 155 with an IPv4 endpoint. It verifies alone, and brings the key for its symbols. */
public record AirBeacon(int realmStart, Claim claim, byte[] signature) implements AirFrame {

    public static final int MAX_ENDPOINTS = 2;
    public static final int HASH_BYTES = 16;
    public static final int DIGEST_BYTES = 16;
    public static final long MAX_SEQUENCE = (1L << 40) - 1;
    public static final int MAX_LIFETIME_CLASS = 11;

    static final int TYPE = 0x11;

    /**
     * What is signed.
     *
     * @param lifetimeClass it holds for 2^n minutes
     * @param capabilities the low eight bits of those in the record
     * @param recordStart of the hash of the full record; zeros while there is none
     * @param hears a Bloom filter of the stations that the sender hears, made by {@link #digest}
     */
    public record Claim(
            NodeId station,
            long sequence,
            long issuedAtSeconds,
            int lifetimeClass,
            int capabilities,
            int storageClass,
            int bandwidthClass,
            byte[] recordStart,
            byte[] hears,
            List<Endpoint> endpoints) {

        private ByteWriter write(int realmStart) {
            ByteWriter out = new ByteWriter(160).u8(MAGIC).u8(TYPE).u32(Integer.toUnsignedLong(realmStart));
            out.bytes32(station.key()).u8((int) (sequence >>> 32)).u32(sequence & 0xffff_ffffL);
            out.u32(issuedAtSeconds)
                    .u8(lifetimeClass)
                    .u8(capabilities)
                    .u8(storageClass)
                    .u8(bandwidthClass);
            out.bytes(recordStart).bytes(hears).u8(endpoints.size());
            endpoints.forEach(endpoint -> out.bytes(endpoint.encode()));
            return out;
        }

        /** Wrongly true for one station in three when the sender hears fifty, and for others in each beacon. */
        public boolean mayHear(NodeId other) {
            return Arrays.stream(bits(sequence, other)).allMatch(bit -> (hears[bit / 8] >> (bit % 8) & 1) != 0);
        }
    }

    public static AirBeacon sign(Realm realm, Claim claim, Signer signer) {
        int start = start(realm);
        return new AirBeacon(start, claim, signer.sign(SignatureDomain.AIR_BEACON, signed(realm, start, claim)));
    }

    public static byte[] digest(long sequence, Collection<NodeId> heard) {
        byte[] filter = new byte[DIGEST_BYTES];
        for (NodeId station : heard) {
            for (int bit : bits(sequence, station)) {
                filter[bit / 8] |= (byte) (1 << (bit % 8));
            }
        }
        return filter;
    }

    private static int[] bits(long sequence, NodeId station) {
        Bytes32 hash =
                Hashes.domain("neighbour", new ByteWriter(8).i64(sequence).toArray(), station.toArray());
        return new int[] {hash.at(1) & 0x7f, hash.at(3) & 0x7f};
    }

    /** Cheap, and no proof. */
    public boolean claims(Realm realm) {
        return realmStart == start(realm);
    }

    public boolean isGenuine(Realm realm) {
        return Signatures.verify(
                claim.station, SignatureDomain.AIR_BEACON, signed(realm, realmStart, claim), signature);
    }

    private static int start(Realm realm) {
        return ByteBuffer.wrap(realm.tag()).getInt();
    }

    private static byte[] signed(Realm realm, int start, Claim claim) {
        return new ByteWriter(168)
                .bytes(realm.tag())
                .bytes(claim.write(start).toArray())
                .toArray();
    }

    @Override
    public byte[] encode() {
        return claim.write(realmStart).bytes(signature).toArray();
    }

    /** From behind magic and type. */
    static AirBeacon read(ByteReader in) {
        int realmStart = (int) in.u32();
        Claim claim = new Claim(
                new NodeId(in.bytes32()),
                (long) in.u8() << 32 | in.u32(),
                in.u32(),
                in.u8(),
                in.u8(),
                in.u8(),
                in.u8(),
                in.bytes(HASH_BYTES),
                in.bytes(DIGEST_BYTES),
                endpoints(in));
        if (claim.lifetimeClass > MAX_LIFETIME_CLASS) {
            in.fail("bad-lifetime", "a beacon holds for 2^" + MAX_LIFETIME_CLASS + " minutes at most");
        }
        return new AirBeacon(realmStart, claim, in.bytes(Signatures.SIGNATURE_BYTES));
    }

    /** Addresses only: a name would have whoever hears it ask a name server. */
    private static List<Endpoint> endpoints(ByteReader in) {
        int count = in.u8();
        if (count > MAX_ENDPOINTS) {
            in.fail("bad-endpoint", "more than " + MAX_ENDPOINTS + " endpoints");
        }
        List<Endpoint> endpoints = new ArrayList<>();
        for (int i = 0; i < count && !in.failed(); i++) {
            int kind = in.u8();
            byte[] value = new ByteWriter(20)
                    .u8(kind)
                    .bytes(in.bytes(kind == 4 ? 6 : 18))
                    .toArray();
            Endpoint.decode(value)
                    .asOptional()
                    .filter(_ -> kind == 4 || kind == 6)
                    .ifPresentOrElse(endpoints::add, () -> in.fail("bad-endpoint", "not an address"));
        }
        return List.copyOf(endpoints);
    }
}
