package org.nonos.mesh.state.catalogue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.PatchName;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.catalogue.Tables.StoredManifest;

/**
 * Finds the patches that lead to a capsule, and knows which of them running fetches need. Of public capsules it indexes only the manifests
 * that all nodes keep, so the choice of a patch never shows what this node has looked up anonymously. The patches of a private capsule are
 * private too, and come with its manifest.
 */
public final class PatchTable {

    /** A publisher makes a few patches for a capsule. This bounds the work that a hostile publisher can cause. */
    private static final int MAX_PER_TARGET = 1_024;

    /** The publisher is part of the key, so a stranger's capsule is never taken for somebody else's patch. */
    private record Target(NodeId publisher, Bytes32 capsuleId) {

        ByteWriter key() {
            return new ByteWriter().bytes32(publisher.key()).bytes32(capsuleId);
        }
    }

    private final KeyTable publicIds;
    private final KeyTable publicByTarget;
    private final Function<Bytes32, @Nullable StoredManifest> publicManifests;
    private final Map<Target, Map<Bytes32, Manifest>> privateByTarget = new HashMap<>();
    private final Map<String, Set<Bytes32>> neededByTransfer = new HashMap<>();
    private long changes;

    PatchTable(RowTables rows, Function<Bytes32, @Nullable StoredManifest> publicManifests) {
        this.publicIds = new KeyTable(rows, CatalogueTables.PATCHES);
        this.publicByTarget = new KeyTable(rows, CatalogueTables.PATCH_BY_TARGET);
        this.publicManifests = publicManifests;
    }

    void add(Manifest manifest) {
        targetOf(manifest).ifPresent(target -> {
            if (manifest.isPrivate()) {
                privateByTarget.computeIfAbsent(target, _ -> new TreeMap<>()).put(manifest.capsuleId(), manifest);
            } else {
                publicIds.add(manifest.capsuleId().toArray());
                publicByTarget.add(target.key().bytes32(manifest.capsuleId()).toArray());
            }
        });
    }

    void remove(Manifest manifest) {
        targetOf(manifest).ifPresent(target -> {
            publicIds.remove(manifest.capsuleId().toArray());
            publicByTarget.remove(target.key().bytes32(manifest.capsuleId()).toArray());
            privateByTarget.computeIfPresent(target, (_, patches) -> {
                patches.remove(manifest.capsuleId());
                return patches.isEmpty() ? null : patches;
            });
        });
    }

    int size() {
        return publicIds.size()
                + privateByTarget.values().stream().mapToInt(Map::size).sum();
    }

    Stream<Bytes32> publicIds(Optional<Bytes32> after) {
        return publicIds.ids(after);
    }

    private static Optional<Target> targetOf(Manifest manifest) {
        return PatchName.of(manifest.description())
                .map(name -> new Target(manifest.description().publisher(), name.target()));
    }

    /** Returns the patches that the capsule's own publisher has made for it, in the order of their ids. */
    public Stream<Manifest> leadingTo(Manifest capsule) {
        Target target = new Target(capsule.description().publisher(), capsule.capsuleId());
        return capsule.isPrivate()
                ? privateByTarget.getOrDefault(target, Map.of()).values().stream()
                : publicUnder(target.key().toArray()).limit(MAX_PER_TARGET).toList().stream();
    }

    /** Returns all of a publisher's patches, public and private. */
    public List<Manifest> publishedBy(NodeId publisher) {
        return Stream.concat(
                        publicUnder(publisher.toArray()),
                        privateByTarget.entrySet().stream()
                                .filter(entry -> entry.getKey().publisher().equals(publisher))
                                .flatMap(entry -> entry.getValue().values().stream()))
                .toList();
    }

    private Stream<Manifest> publicUnder(byte[] prefix) {
        return publicByTarget
                .under(prefix)
                .flatMap(key -> Stream.ofNullable(publicManifests.apply(RecordKey.lastId(key))))
                .map(StoredManifest::manifest);
    }

    /** Keeps these patches and intermediate files for a transfer, until {@link #release}. */
    public void need(String transferId, Set<Bytes32> files) {
        neededByTransfer.put(transferId, Set.copyOf(files));
    }

    public void release(String transferId) {
        neededByTransfer.remove(transferId);
        changes++;
    }

    public boolean isNeeded(Bytes32 file) {
        return neededByTransfer.values().stream().anyMatch(files -> files.contains(file));
    }

    /** Grows whenever a patch may have lost its last use. */
    public long changes() {
        return changes;
    }
}
