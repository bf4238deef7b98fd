package org.nonos.mesh.state.catalogue;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.WithdrawalName;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.catalogue.Tables.StoredManifest;
import org.nonos.mesh.state.tree.PrefixTree;

/**
 * The manifests that this node knows, and the tree over those that all nodes keep: of at most so many, the publisher with
 * most gives way first, its oldest first. What this node needs for itself may be here without being in the tree, so that
 * nodes which hold the same have the same root whatever each of them needs.
 */
public final class ManifestTable {

    private static final Comparator<Manifest> OLDEST_FIRST = Comparator.<Manifest>comparingLong(
                    manifest -> manifest.description().publishedCycle())
            .thenComparing(Manifest::capsuleId);

    private final int mostShared;
    private final TreeMap<Bytes32, StoredManifest> known = new TreeMap<>();
    private final FairShare<NodeId, Manifest> shared = new FairShare<>(OLDEST_FIRST);
    private final PrefixTree tree = new PrefixTree("manifests");
    private final TreeMap<Bytes32, Manifest> notShared = new TreeMap<>();
    private final PatchTable patches = new PatchTable();
    private final Map<WithdrawalName, Integer> withdrawals = new HashMap<>();
    private long learned;

    ManifestTable(int mostShared) {
        this.mostShared = mostShared;
    }

    /** Makes it known, and no more. */
    void put(StoredManifest stored) {
        if (known.put(stored.manifest().capsuleId(), stored) == null) {
            learned++;
            patches.add(stored.manifest());
            WithdrawalName.of(stored.manifest().description()).ifPresent(it -> withdrawals.merge(it, 1, Integer::sum));
            notShared.put(stored.manifest().capsuleId(), stored.manifest());
        }
    }

    /** Forgets it altogether. */
    void remove(Manifest manifest) {
        unshare(manifest);
        known.remove(manifest.capsuleId());
        patches.remove(manifest);
        WithdrawalName.of(manifest.description())
                .ifPresent(it -> withdrawals.computeIfPresent(it, (_, count) -> count == 1 ? null : count - 1));
        notShared.remove(manifest.capsuleId());
    }

    /** Puts a known manifest into the tree; answers with the one that gives way for it, which may be itself. */
    Optional<Manifest> share(Manifest manifest) {
        if (!shared.add(manifest.description().publisher(), manifest)) {
            return Optional.empty();
        }
        tree.put(manifest.capsuleId(), Bytes32.ZERO);
        notShared.remove(manifest.capsuleId());
        Manifest next = shared.size() > mostShared ? shared.next() : null;
        if (next != null) {
            unshare(next);
        }
        return Optional.ofNullable(next);
    }

    /** Leaves it known; false when it was not in the tree. */
    boolean unshare(Manifest manifest) {
        if (!shared.remove(manifest.description().publisher(), manifest)) {
            return false;
        }
        notShared.put(manifest.capsuleId(), manifest);
        return tree.remove(manifest.capsuleId());
    }

    /** Half of the table is reserved for established publishers. */
    void setEstablished(NodeId publisher, boolean established) {
        shared.setEstablished(publisher, established);
    }

    boolean isShared(Manifest manifest) {
        return tree.contains(manifest.capsuleId());
    }

    /** Whether a further one makes another give way. */
    public boolean isFull() {
        return shared.size() >= mostShared;
    }

    public @Nullable StoredManifest get(Bytes32 capsuleId) {
        return known.get(capsuleId);
    }

    public boolean contains(Bytes32 capsuleId) {
        return known.containsKey(capsuleId);
    }

    /** Whether there is one whose id begins with these bytes. */
    boolean contains(long start) {
        return Catalogue.hasStart(known.navigableKeySet(), start);
    }

    /** In the order of capsule ids, after this one. */
    Collection<StoredManifest> after(Optional<Bytes32> capsuleId) {
        return capsuleId.map(last -> known.tailMap(last, false)).orElse(known).values();
    }

    /** The first from this place on, in the circle of capsule ids. */
    public Optional<Manifest> next(Bytes32 place) {
        return Optional.ofNullable(known.ceilingEntry(place))
                .or(() -> Optional.ofNullable(known.firstEntry()))
                .map(entry -> entry.getValue().manifest());
    }

    List<Manifest> all() {
        List<Manifest> all = new ArrayList<>(known.size());
        known.values().forEach(stored -> all.add(stored.manifest()));
        return all;
    }

    /** Those that only this node keeps. */
    List<Manifest> notShared() {
        return List.copyOf(notShared.values());
    }

    boolean hasWithdrawal(NodeId publisher, Bytes32 capsuleId) {
        return withdrawals.containsKey(new WithdrawalName(publisher, capsuleId));
    }

    PatchTable patches() {
        return patches;
    }

    PrefixTree tree() {
        return tree;
    }

    public int size() {
        return known.size();
    }

    /** Grows with each manifest that becomes known. */
    long learned() {
        return learned;
    }
}
