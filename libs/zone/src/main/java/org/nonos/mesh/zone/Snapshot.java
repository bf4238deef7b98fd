package org.nonos.mesh.zone;

import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/** One version of a zone's files: its packs, and the place and key of its index. {@link ZoneWriter} makes it. */
public final class Snapshot {

    static final int MAX_PACKS = 64;

    private final List<Bytes32> packs;
    private final byte[] rootKey;
    private final Extent root;

    /** @param root of the index, in the last pack, whose key is {@code rootKey} */
    Snapshot(List<Bytes32> packs, byte[] rootKey, Extent root) {
        this.packs = List.copyOf(packs);
        this.rootKey = rootKey;
        this.root = root;
    }

    static Optional<Snapshot> read(ByteReader in) {
        List<Bytes32> packs = IdList.read(in, MAX_PACKS);
        return packs.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Snapshot(packs, in.bytes(ZoneCipher.KEY_BYTES), Extent.readBlock(in, IndexRoot.MAX_BYTES)));
    }

    void write(ByteWriter out) {
        IdList.write(out, packs).bytes(rootKey).bytes(root.encode());
    }

    /** The capsule ids of the packs, oldest first. */
    public List<Bytes32> packs() {
        return packs;
    }

    Extent root() {
        return root;
    }

    /** The index root is the last data of the last pack. */
    Pack lastPack() {
        return new Pack(root.pack(), packs.getLast(), rootKey, root.end());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Snapshot that
                && packs.equals(that.packs)
                && root.equals(that.root)
                && MessageDigest.isEqual(rootKey, that.rootKey);
    }

    @Override
    public int hashCode() {
        return packs.hashCode();
    }

    @Override
    public String toString() {
        return "Snapshot[" + packs.size() + " packs]";
    }
}
