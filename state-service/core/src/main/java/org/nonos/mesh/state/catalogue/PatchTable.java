package org.nonos.mesh.state.catalogue;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.PatchName;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Finds the patches that lead to a capsule, and knows which of them running fetches need. Of public capsules it indexes only the manifests
 * that all nodes keep, so the choice of a patch never shows what this node has looked up anonymously. The patches of a private capsule are
 * private too, and come with its manifest.
 */
public final class PatchTable {

    /** The publisher is part of the key, so a stranger's capsule is never taken for somebody else's patch. */
    private record Target(NodeId publisher, Bytes32 capsuleId, boolean isPrivate) {}

    private final Map<Target, Map<Bytes32, Manifest>> byTarget = new HashMap<>();
    private final Map<String, Set<Bytes32>> neededByTransfer = new HashMap<>();
    private long changes;

    void add(Manifest manifest) {
        targetOf(manifest)
                .ifPresent(target ->
                        byTarget.computeIfAbsent(target, _ -> new TreeMap<>()).put(manifest.capsuleId(), manifest));
    }

    void remove(Manifest manifest) {
        targetOf(manifest)
                .ifPresent(target -> byTarget.computeIfPresent(target, (_, patches) -> {
                    patches.remove(manifest.capsuleId());
                    return patches.isEmpty() ? null : patches;
                }));
    }

    int size() {
        return byTarget.values().stream().mapToInt(Map::size).sum();
    }

    private static Optional<Target> targetOf(Manifest manifest) {
        return PatchName.of(manifest.description())
                .map(name -> new Target(manifest.description().publisher(), name.target(), manifest.isPrivate()));
    }

    /** Returns the patches that the capsule's own publisher has made for it, in the order of their ids. */
    public Stream<Manifest> leadingTo(Manifest target) {
        return byTarget
                .getOrDefault(
                        new Target(target.description().publisher(), target.capsuleId(), target.isPrivate()), Map.of())
                .values()
                .stream();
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
