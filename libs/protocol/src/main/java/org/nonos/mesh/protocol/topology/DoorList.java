package org.nonos.mesh.protocol.topology;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.SignatureDomain;
import org.nonos.mesh.protocol.identity.Signatures;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.SharedValues;

/**
 * The relays with which a node keeps links so that circuits reach it without dialling it. {@code form u8 (2) | node id 32 |
 * issued u63 | count u8 | doors 32 each | signature 64}.
 *
 * @param issuedMillis UTC; of two lists the later one counts, for {@link #LIFE_MILLIS}
 * @param doors 1 to {@link #MOST_DOORS}, all different, none the node itself
 * @param encoded the wire form, signature included
 */
public record DoorList(NodeId node, long issuedMillis, List<NodeId> doors, byte[] encoded) implements RollEntry {

    public static final int MOST_DOORS = 3;
    public static final long LIFE_MILLIS = 2 * 86_400_000L;
    public static final int MAX_BYTES = 1 + 32 + 8 + 1 + 32 * MOST_DOORS + Signatures.SIGNATURE_BYTES;

    private static final int FORM = 2;

    public static DoorList signed(Signer signer, long issuedMillis, List<NodeId> doors) {
        if (!areDoors(signer.nodeId(), doors)) {
            throw new IllegalArgumentException("doors are 1 to " + MOST_DOORS + " other nodes, not " + doors);
        }
        ByteWriter out = new ByteWriter(MAX_BYTES)
                .u8(FORM)
                .bytes32(signer.nodeId().key())
                .u63(issuedMillis)
                .u8(doors.size());
        doors.forEach(door -> out.bytes32(door.key()));
        byte[] signature = signer.sign(SignatureDomain.ROLL_LINE, out.toArray());
        return new DoorList(
                signer.nodeId(),
                issuedMillis,
                List.copyOf(doors),
                out.bytes(signature).toArray());
    }

    static boolean begins(byte[] bytes) {
        return bytes.length > 0 && bytes[0] == FORM;
    }

    /** Refuses "door-list-doors", "bad-signature", "number-too-large", "truncated" and "trailing-bytes". */
    static Decoded<DoorList> decode(byte[] bytes) {
        return SharedValues.of(bytes, it -> read(it).then(DoorList::verify));
    }

    static Decoded<DoorList> read(byte[] bytes) {
        return SharedValues.of(bytes, DoorList::parse);
    }

    private static Decoded<DoorList> parse(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        in.u8();
        NodeId node = new NodeId(in.bytes32());
        long issuedMillis = in.u63();
        int count = in.u8();
        List<NodeId> doors = new ArrayList<>();
        while (doors.size() < count && count <= MOST_DOORS) {
            doors.add(new NodeId(in.bytes32()));
        }
        if (!areDoors(node, doors)) {
            in.fail("door-list-doors", "doors are 1 to " + MOST_DOORS + " other nodes");
        }
        in.bytes(Signatures.SIGNATURE_BYTES);
        return in.finish(() -> new DoorList(node, issuedMillis, List.copyOf(doors), bytes.clone()));
    }

    private static boolean areDoors(NodeId node, List<NodeId> doors) {
        return !doors.isEmpty()
                && doors.size() <= MOST_DOORS
                && !doors.contains(node)
                && Set.copyOf(doors).size() == doors.size();
    }

    private Decoded<DoorList> verify() {
        int end = encoded.length - Signatures.SIGNATURE_BYTES;
        byte[] signature = Arrays.copyOfRange(encoded, end, encoded.length);
        return Signatures.verify(node, SignatureDomain.ROLL_LINE, Arrays.copyOf(encoded, end), signature)
                ? Decoded.ok(this)
                : Decoded.refused("bad-signature", "the node did not sign this list");
    }

    @Override
    public boolean isCurrent(long nowMillis) {
        return issuedMillis <= nowMillis + RollLine.MAX_CLOCK_SKEW_MILLIS && issuedMillis > nowMillis - LIFE_MILLIS;
    }

    @Override
    public byte[] encode() {
        return encoded.clone();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof DoorList that && Arrays.equals(encoded, that.encoded);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(encoded);
    }

    @Override
    public String toString() {
        return "DoorList[" + node + " behind " + doors + "]";
    }
}
