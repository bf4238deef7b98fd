package org.nonos.mesh.protocol.topology;

import java.util.Arrays;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.fee.Fares;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.SignatureDomain;
import org.nonos.mesh.protocol.identity.Signatures;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.protocol.wire.SharedValues;

/**
 * A node's line on the roll: the list, the same for everybody, of all nodes that can be dialled. {@code version u8 (1) |
 * node id 32 | issued u32 | holds for u16 | flags u8 | speed u8 | onion keys 16 | endpoint 7 or 19 | signature 64}: 128
 * bytes, or 140 with an IPv6 address.
 *
 * @param node who signed, and who answers at the endpoint
 * @param issuedMinute UTC, since 1970; of two lines the later one counts
 * @param holdsMinutes for how long from then on, {@link #LEAST_MINUTES} to {@link #MOST_MINUTES}
 * @param relays whether it passes on the circuits of others
 * @param keeps whether it keeps records by place; nobody asks for that yet
 * @param speedClass 2ⁿ kbit/s; 0 where nobody has measured
 * @param onionKeys {@link #hashOf} the keys, which come whole when the node is dialled
 * @param endpoint an address and a port; never a name, nor an address left open
 * @param encoded the wire form, signature included
 */
public record RollLine(
        NodeId node,
        long issuedMinute,
        int holdsMinutes,
        boolean relays,
        boolean keeps,
        int speedClass,
        OnionKeysHash onionKeys,
        Endpoint endpoint,
        byte[] encoded)
        implements RollEntry {

    public static final int LEAST_MINUTES = 15;
    public static final int MOST_MINUTES = 2_880;
    public static final int MAX_BYTES = 140;
    /** How far ahead of the reader's clock a line may be issued: as far as a record. */
    public static final long MAX_CLOCK_SKEW_MILLIS = 600_000;

    private static final int VERSION = 1;
    private static final int RELAYS = 1;
    private static final int KEEPS = 2;
    private static final int FARE_SHIFT = 2;
    private static final int ZONE_DIRECTORY = 1 << 4;
    private static final int OPEN_MIRROR = 1 << 5;
    private static final int FLAGS_AT = 1 + 32 + 4 + 2;
    private static final int HASH_BYTES = 16;
    private static final int IPV4_BYTES = 7;
    private static final int IPV6_BYTES = 19;
    private static final int HEAD_BYTES = 1 + 32 + 4 + 2 + 1 + 1 + HASH_BYTES;
    private static final long MINUTE_MILLIS = 60_000;

    /** The first 16 bytes of a hash over both halves of an onion key. */
    public record OnionKeysHash(byte[] bytes) {
        public OnionKeysHash {
            if (bytes.length != HASH_BYTES) {
                throw new IllegalArgumentException("a hash of onion keys has 16 bytes here, got " + bytes.length);
            }
            bytes = bytes.clone();
        }

        @Override
        public byte[] bytes() {
            return bytes.clone();
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof OnionKeysHash that && Arrays.equals(bytes, that.bytes);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(bytes);
        }
    }

    /** What a node says of itself; who signs adds its name. */
    public record Claim(
            long issuedMinute,
            int holdsMinutes,
            boolean relays,
            int speedClass,
            OnionKeysHash onionKeys,
            Endpoint endpoint) {
        public Claim {
            if (issuedMinute < 0
                    || issuedMinute > 0xffff_ffffL
                    || holdsMinutes < LEAST_MINUTES
                    || holdsMinutes > MOST_MINUTES
                    || speedClass >> 8 != 0
                    || !isAddress(endpoint)) {
                throw new IllegalArgumentException("line of minute " + issuedMinute + " for " + holdsMinutes
                        + " minutes, speed " + speedClass + ", at " + endpoint);
            }
        }
    }

    /** @param publicKey {@code X25519 32 | ML-KEM-768 1,184}, as a node's record has them */
    public static OnionKeysHash hashOf(byte[] publicKey) {
        return new OnionKeysHash(
                Arrays.copyOf(Hashes.domain("onion-keys", publicKey).toArray(), HASH_BYTES));
    }

    /** Whether a line may name it: an IPv4 or IPv6 address. */
    public static boolean isAddress(Endpoint endpoint) {
        int length = endpoint.encode().length;
        int kind = endpoint.encode()[0];
        return kind == 4 && length == IPV4_BYTES || kind == 6 && length == IPV6_BYTES;
    }

    /** Of a node that takes no fares. */
    public static RollLine signed(Signer signer, Claim claim) {
        return signed(signer, claim, 0);
    }

    /** @param lowestFare see {@link #lowestFare} */
    public static RollLine signed(Signer signer, Claim claim, int lowestFare) {
        return signed(signer, claim, lowestFare, ZoneRoles.NONE);
    }

    /** Of a node that may serve zones. */
    public static RollLine signed(Signer signer, Claim claim, int lowestFare, ZoneRoles roles) {
        byte[] endpoint = claim.endpoint.encode();
        byte[] body = new ByteWriter(HEAD_BYTES + endpoint.length)
                .u8(VERSION)
                .bytes32(signer.nodeId().key())
                .u32(claim.issuedMinute)
                .u16(claim.holdsMinutes)
                .u8((claim.relays ? RELAYS : 0)
                        | Fares.checked(lowestFare) << FARE_SHIFT
                        | (roles.directory() ? ZONE_DIRECTORY : 0)
                        | (roles.openMirror() ? OPEN_MIRROR : 0))
                .u8(claim.speedClass)
                .bytes(claim.onionKeys.bytes)
                .bytes(endpoint)
                .toArray();
        byte[] signature = signer.sign(SignatureDomain.ROLL_LINE, body);
        return new RollLine(
                signer.nodeId(),
                claim.issuedMinute,
                claim.holdsMinutes,
                claim.relays,
                false,
                claim.speedClass,
                claim.onionKeys,
                claim.endpoint,
                new ByteWriter(body.length + signature.length)
                        .bytes(body)
                        .bytes(signature)
                        .toArray());
    }

    /**
     * Reads and verifies. Refuses "roll-line-version", "roll-line-time", "roll-line-endpoint", "bad-endpoint",
     * "bad-signature", "truncated" and "trailing-bytes". Whether it holds now is the caller's to ask.
     */
    public static Decoded<RollLine> decode(byte[] bytes) {
        return SharedValues.of(bytes, it -> read(it).then(RollLine::verify));
    }

    /** As {@link #decode} for a line that was verified before it was stored. */
    public static Decoded<RollLine> read(byte[] bytes) {
        return SharedValues.of(bytes, RollLine::parse);
    }

    private static Decoded<RollLine> parse(byte[] bytes) {
        if (bytes.length > MAX_BYTES) {
            return Decoded.refused("trailing-bytes", "a line has at most " + MAX_BYTES + " bytes");
        }
        ByteReader reader = new ByteReader(bytes);
        if (reader.u8() != VERSION) {
            reader.fail("roll-line-version", "this node knows version " + VERSION);
        }
        NodeId node = new NodeId(reader.bytes32());
        long issued = reader.u32();
        int holds = reader.u16();
        if (holds < LEAST_MINUTES || holds > MOST_MINUTES) {
            reader.fail(
                    "roll-line-time", "a line holds for 15 minutes to two days, not " + Plurals.count(holds, "minute"));
        }
        int flags = reader.u8();
        int speed = reader.u8();
        byte[] keys = reader.bytes(HASH_BYTES);
        byte[] place = reader.bytes(Math.max(0, reader.remaining() - Signatures.SIGNATURE_BYTES));
        reader.bytes(Signatures.SIGNATURE_BYTES);
        return reader.finish(() -> place)
                .then(Endpoint::decode)
                .then(endpoint -> isAddress(endpoint)
                        ? Decoded.ok(new RollLine(
                                node,
                                issued,
                                holds,
                                (flags & RELAYS) != 0,
                                (flags & KEEPS) != 0,
                                speed,
                                new OnionKeysHash(keys),
                                endpoint,
                                bytes.clone()))
                        : Decoded.refused("roll-line-endpoint", "a line names an address, not " + endpoint));
    }

    private Decoded<RollLine> verify() {
        int end = encoded.length - Signatures.SIGNATURE_BYTES;
        byte[] signature = Arrays.copyOfRange(encoded, end, encoded.length);
        return Signatures.verify(node, SignatureDomain.ROLL_LINE, Arrays.copyOf(encoded, end), signature)
                ? Decoded.ok(this)
                : Decoded.refused("bad-signature", "the node did not sign this line");
    }

    @Override
    public boolean isCurrent(long nowMillis) {
        return issuedMinute * MINUTE_MILLIS - nowMillis <= MAX_CLOCK_SKEW_MILLIS && endsAtMillis() > nowMillis;
    }

    /** From which it gives precedence, 1 to 3; 0: it takes none. Two bits of the flags. */
    public int lowestFare() {
        return encoded[FLAGS_AT] >> FARE_SHIFT & Fares.HIGHEST;
    }

    /** Bits 4 and 5 of the flags. */
    public ZoneRoles zoneRoles() {
        return new ZoneRoles((encoded[FLAGS_AT] & ZONE_DIRECTORY) != 0, (encoded[FLAGS_AT] & OPEN_MIRROR) != 0);
    }

    public long endsAtMillis() {
        return (issuedMinute + holdsMinutes) * MINUTE_MILLIS;
    }

    @Override
    public long issuedMillis() {
        return MINUTE_MILLIS * issuedMinute;
    }

    @Override
    public byte[] encode() {
        return encoded.clone();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RollLine that && Arrays.equals(encoded, that.encoded);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(encoded);
    }

    @Override
    public String toString() {
        return "RollLine[" + node + " at " + endpoint + ", minute " + issuedMinute + "]";
    }
}
