package org.nonos.mesh.state;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.Tables.StoredManifest;
import org.nonos.mesh.state.tree.PrefixTree;

/**
 * The receipts that this node knows, and the tree over those that have not expired: which of them settle proofs that
 * manifests require, and which took whose slots. A receipt that a kept manifest requires stays with it. Of the others only so
 * many are kept: the capsule with most gives way first, its receipt that expires first.
 */
final class ReceiptTable {

    private static final Comparator<ReceiptFacts> FIRST_TO_EXPIRE =
            Comparator.comparingLong(ReceiptFacts::expiresCycle).thenComparing(ReceiptFacts::id);

    private final NodeId self;
    private final int most;
    private final ManifestTable manifests;
    private final Predicate<Bytes32> kept;

    /** Those in the tree that no manifest needs which all nodes keep. */
    private final FairShare<Bytes32, ReceiptFacts> others = new FairShare<>(FIRST_TO_EXPIRE);

    private final TreeMap<Bytes32, ReceiptFacts> receipts = new TreeMap<>();
    private final Map<Bytes32, Set<Bytes32>> byCapsule = new HashMap<>();
    private final SlotUses slots = new SlotUses();
    private final RequiredProofs required = new RequiredProofs();
    private final PrefixTree tree = new PrefixTree("receipts");

    /** What this node has published, and has no receipt for under its name. */
    private final TreeSet<Bytes32> unattested = new TreeSet<>();

    /** All but those that have expired and were found to stay for their manifest. */
    private final TreeSet<ReceiptFacts> expiring = new TreeSet<>(FIRST_TO_EXPIRE);

    /** Those that are kept outside the tree. */
    private final TreeSet<ReceiptFacts> outside = new TreeSet<>(FIRST_TO_EXPIRE);

    /**
     * @param manifests not changed here
     * @param kept whether the receipts of a capsule belong into the tree
     */
    ReceiptTable(NodeId self, int most, ManifestTable manifests, Predicate<Bytes32> kept) {
        this.kept = kept;
        this.self = self;
        this.most = most;
        this.manifests = manifests;
    }

    /** A manifest has become known, and may require what is here already. */
    void learned(Manifest manifest) {
        of(manifest.capsuleId()).forEach(receipt -> required.settle(receipt, manifest));
        count(manifest);
        if (manifest.description().publisher().equals(self)
                && required.missing(manifest).stream().anyMatch(RequiredProofs::isSignedFor)) {
            unattested.add(manifest.capsuleId());
        }
    }

    /** A manifest is known no more: its receipts stay only until they expire, as all others do. */
    void forgotten(Manifest manifest, List<Write> writes) {
        for (ReceiptFacts receipt : of(manifest.capsuleId())) {
            required.remove(receipt);
            if (!tree.contains(receipt.id())) {
                forget(receipt, writes);
            }
        }
        count(manifest);
    }

    /** Sees again which of a manifest's receipts stay with it, after it came into the table or tree or left them. */
    void count(Manifest manifest) {
        of(manifest.capsuleId()).stream()
                .filter(receipt -> tree.contains(receipt.id()))
                .forEach(this::count);
    }

    private void count(ReceiptFacts receipt) {
        StoredManifest stored = manifests.get(receipt.capsuleId());
        if (stored != null && manifests.isShared(stored.manifest()) && required.isSettledBy(receipt)) {
            others.remove(receipt.capsuleId(), receipt);
        } else {
            others.add(receipt.capsuleId(), receipt);
        }
    }

    /** Whether a further receipt makes another give way. */
    boolean isFull() {
        return others.size() >= most;
    }

    /** Expired receipts stay outside the tree. */
    Outcome add(ReceiptFacts receipt, long currentCycle, List<Write> writes) {
        if (receipts.containsKey(receipt.id())) {
            return Outcome.KNOWN;
        }
        StoredManifest stored = manifests.get(receipt.capsuleId());
        if (stored != null) {
            required.settle(receipt, stored.manifest());
        }
        if (RequiredProofs.isSignedFor(receipt.kindNumber()) && required.isSettledBy(receipt)) {
            unattested.remove(receipt.capsuleId());
        }
        if (required.isSettledBy(receipt)) {
            // Others that stayed in its place may be needless now.
            expiring.addAll(of(receipt.capsuleId()));
        }
        receipts.put(receipt.id(), receipt);
        expiring.add(receipt);
        slots.add(receipt);
        byCapsule
                .computeIfAbsent(receipt.capsuleId(), c -> new LinkedHashSet<>())
                .add(receipt.id());
        writes.add(Tables.receipt(receipt));
        if (receipt.expiresCycle() >= currentCycle) {
            putIntoTree(receipt, writes);
        } else {
            outside.add(receipt);
        }
        return receipts.containsKey(receipt.id()) ? Outcome.NEW : Outcome.GIVES_WAY;
    }

    /** Takes out of the tree what no longer belongs there. */
    void narrowTree() {
        receipts.values().stream()
                .filter(receipt -> !kept.test(receipt.capsuleId()))
                .forEach(this::takeFromTree);
    }

    private void putIntoTree(ReceiptFacts receipt, List<Write> writes) {
        if (!kept.test(receipt.capsuleId())) {
            outside.add(receipt);
            return;
        }
        tree.put(receipt.id(), Bytes32.ZERO);
        outside.remove(receipt);
        count(receipt);
        for (ReceiptFacts next = others.next(); next != null && others.size() > most; next = others.next()) {
            takeFromTree(next);
            if (!required.isSettledBy(next)) {
                forget(next, writes);
            }
        }
    }

    private void takeFromTree(ReceiptFacts receipt) {
        tree.remove(receipt.id());
        outside.add(receipt);
        others.remove(receipt.capsuleId(), receipt);
    }

    /** The receipt that has the same slot of the same key, and says another thing. */
    @Nullable
    ReceiptFacts rivalOf(ReceiptFacts receipt) {
        Bytes32 other = slots.otherThan(receipt);
        return other == null ? null : receipts.get(other);
    }

    /** True the first time that somebody is seen to use this receipt's slot twice. */
    boolean markDoubled(ReceiptFacts receipt) {
        return slots.markDoubled(receipt);
    }

    /** Puts one receipt in the place of another of the same slot. */
    void replace(ReceiptFacts rival, ReceiptFacts receipt, long currentCycle, List<Write> writes) {
        slots.add(receipt);
        takeFromTree(rival);
        forget(rival, writes);
        add(receipt, currentCycle, writes);
    }

    /**
     * Takes receipts that have expired out of the tree. Those that a known manifest requires stay in the store as long as
     * it does, for whoever fetches the capsule later; the others go. Where the clock was set back they may be pending again.
     */
    void expire(long currentCycle, List<Write> writes) {
        while (!expiring.isEmpty() && expiring.first().expiresCycle() < currentCycle) {
            ReceiptFacts receipt = expiring.removeFirst();
            takeFromTree(receipt);
            if (!isRequired(receipt) || required.isNeedless(receipt)) {
                forget(receipt, writes);
            }
        }
        if (outside.isEmpty() || outside.last().expiresCycle() < currentCycle) {
            return;
        }
        List<ReceiptFacts> pending = outside.descendingSet().stream()
                .takeWhile(receipt -> receipt.expiresCycle() >= currentCycle)
                .toList();
        for (ReceiptFacts receipt : pending) {
            expiring.add(receipt);
            putIntoTree(receipt, writes);
        }
    }

    private void forget(ReceiptFacts receipt, List<Write> writes) {
        receipts.remove(receipt.id());
        expiring.remove(receipt);
        outside.remove(receipt);
        slots.remove(receipt);
        Set<Bytes32> siblings = byCapsule.get(receipt.capsuleId());
        if (siblings != null) {
            siblings.remove(receipt.id());
            if (siblings.isEmpty()) {
                byCapsule.remove(receipt.capsuleId());
            }
        }
        StoredManifest stored = manifests.get(receipt.capsuleId());
        if (stored != null && required.remove(receipt)) {
            of(receipt.capsuleId()).forEach(other -> required.settle(other, stored.manifest()));
            count(stored.manifest());
        }
        writes.add(Tables.noReceipt(receipt.id()));
    }

    boolean isRequired(ReceiptFacts receipt) {
        StoredManifest stored = manifests.get(receipt.capsuleId());
        return stored != null && RequiredProofs.isOfRequiredKind(receipt, stored.manifest());
    }

    /** For whoever fetches the capsule: first the receipts that this node goes by itself. */
    List<ReceiptFacts> requiredOf(Bytes32 capsuleId) {
        return of(capsuleId).stream()
                .filter(receipt -> isRequired(receipt) && !required.isNeedless(receipt))
                .sorted(Comparator.comparing(receipt -> !required.isSettledBy(receipt)))
                .toList();
    }

    /** Whether all proofs that the manifest requires are here; those that are not are asked for. */
    boolean proofsComplete(Manifest manifest) {
        return required.missing(manifest).isEmpty();
    }

    /** Whether the capsule may be used: nothing is missing but what its publisher's signature says as well. */
    boolean isProven(Manifest manifest) {
        return required.missing(manifest).stream().allMatch(RequiredProofs::isSignedFor);
    }

    /** Capsules that this node has published and should attest under its name, without these, at most {@code count}. */
    List<Bytes32> unattested(Set<Bytes32> without, int count) {
        return unattested.stream()
                .filter(capsuleId -> !without.contains(capsuleId))
                .limit(count)
                .toList();
    }

    boolean hasUnattested() {
        return !unattested.isEmpty();
    }

    List<ReceiptFacts> of(Bytes32 capsuleId) {
        return byCapsule.getOrDefault(capsuleId, Set.of()).stream()
                .map(receipts::get)
                .filter(Objects::nonNull)
                .toList();
    }

    @Nullable
    ReceiptFacts get(Bytes32 id) {
        return receipts.get(id);
    }

    /** Whether there is one whose id begins with these bytes. */
    boolean contains(long start) {
        return Catalogue.hasStart(receipts.navigableKeySet(), start);
    }

    int size() {
        return receipts.size();
    }

    /** Those that have not expired. */
    PrefixTree tree() {
        return tree;
    }

    List<ReceiptFacts> after(Optional<Bytes32> after, int limit) {
        var tail = after.map(id -> receipts.tailMap(id, false)).orElse(receipts);
        return tail.values().stream().limit(limit).toList();
    }
}
