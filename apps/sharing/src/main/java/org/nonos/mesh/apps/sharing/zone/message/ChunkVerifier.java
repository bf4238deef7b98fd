package org.nonos.mesh.apps.sharing.zone.message;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.capsule.ShardProofs;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Checks chunks against their capsule ids, and each manifest's signature only once. Thread-safe. */
public final class ChunkVerifier {
    private static final int MAX_MANIFESTS = 256;

    private final Map<Bytes32, Manifest> manifests = new BoundedMap<>(MAX_MANIFESTS);

    public boolean verifies(ChunkId id, PackChunk chunk) {
        return chunk.proof()
                .asOptional()
                .flatMap(proof ->
                        manifest(id.pack(), proof.manifest()).filter(it -> proves(it, id.index(), proof, chunk)))
                .isPresent();
    }

    private synchronized Optional<Manifest> manifest(Bytes32 pack, byte[] encoded) {
        Manifest known = manifests.get(pack);
        if (known != null && Arrays.equals(known.encode(), encoded)) {
            return Optional.of(known);
        }
        Optional<Manifest> decoded = Manifest.decode(encoded)
                .asOptional()
                .filter(it -> it.capsuleId().equals(pack));
        decoded.ifPresent(it -> manifests.put(pack, it));
        return decoded;
    }

    private static boolean proves(Manifest manifest, int index, PackChunk.Proof proof, PackChunk chunk) {
        ShardLayout layout = manifest.description().layout();
        int perGeneration = layout.coding().dataShards();
        return layout.chunks() <= PackChunk.MAX_PER_PACK
                && index < layout.chunks()
                && ShardProofs.check(
                                manifest.description(),
                                index / perGeneration,
                                index % perGeneration,
                                chunk.content(),
                                proof.neighbours(),
                                proof.path())
                        .isPresent();
    }
}
