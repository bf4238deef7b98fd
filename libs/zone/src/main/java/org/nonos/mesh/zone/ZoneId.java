package org.nonos.mesh.zone;

import java.util.Arrays;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/** The hash of a zone's root keys. It allows storing and verifying the zone, but not reading it. */
public final class ZoneId {

    public static final int BYTES = 20;

    private final byte[] bytes;
    private final Bytes32 hash;

    /** Takes the first {@link #BYTES} bytes. */
    public ZoneId(byte[] source) {
        this.bytes = Arrays.copyOf(source, BYTES);
        this.hash = Hashes.domain("zone-hash", bytes);
    }

    public static Decoded<ZoneId> decode(byte[] bytes) {
        return bytes.length == BYTES
                ? Decoded.ok(new ZoneId(bytes))
                : Decoded.refused("bad-zone-id", "a zone id has " + BYTES + " bytes, got " + bytes.length);
    }

    /** Names the zone in stores and deny lists. Unlike the id, it allows no lookup. */
    public Bytes32 hash() {
        return hash;
    }

    public byte[] toArray() {
        return bytes.clone();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ZoneId that && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    /** Shows nothing: an id in a log would tell what the node has read. */
    @Override
    public String toString() {
        return "ZoneId[]";
    }
}
