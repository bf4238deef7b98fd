package org.nonos.mesh.zone;

import java.io.IOException;
import java.util.List;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.capsule.CapsuleDescription;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Stores new packs, one after the other, as capsules. It sees only ciphertext. */
public interface PackSink {

    /** Appends a capsule chunk to the current pack: 65,536 bytes, or fewer for its last. The sink may keep the array. */
    void append(byte[] chunk) throws IOException;

    /** Completes the current pack, and returns the capsule id of its {@link #manifest}. */
    Bytes32 finishPack() throws IOException;

    /** A manifest that tells nothing about the owner or the time: it is signed by a key that is used once. */
    static Manifest manifest(ShardLayout layout, Bytes32 shardRoot, RandomGenerator random) {
        IdentityKey publisher = new IdentityKey(ZoneCipher.randomKey(random));
        return Manifest.sign(
                new CapsuleDescription(
                        publisher.nodeId(), 0, layout.length(), layout.coding(), shardRoot, List.of(), "-", "", false),
                publisher);
    }
}
