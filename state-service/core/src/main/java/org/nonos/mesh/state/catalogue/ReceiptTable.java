package org.nonos.mesh.state.catalogue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.catalogue.Tables.StoredManifest;
import org.nonos.mesh.state.receipt.ReceiptChecker;
import org.nonos.mesh.state.receipt.ReceiptFacts;
import org.nonos.mesh.state.tree.PrefixTree;
import org.nonos.mesh.state.tree.SortedKeys;

/**
 * The receipts that this node knows, and the tree over those that have not expired: which of them settle proofs that
 * manifests require, and which took whose slots. A receipt that a kept manifest requires stays with it. Of the others only so
 * many are kept: the capsule with most gives way first, its receipt that expires first.
 */
public final class ReceiptTable {

    private static final Comparator<ReceiptFacts> FIRST_TO_EXPIRE =
            Comparator.comparingLong(ReceiptFacts::expiresCycle).thenComparing(ReceiptFacts::id);

    /** What one step does at most after a lowered limit, or after days of rest; the next cycle goes on. */
    private static final int MOST_GIVING_WAY = 256;

    private static final int MOST_EXPIRING = 100_000;

    /** Pending receipts that one question about a capsule has this node read. */
    private static final int MOST_READ = 64;

    private static final int MOST_DOUBLED = 16_384;

    private final NodeId self;
    private final int most;
    private final ManifestTable manifests;
    private final Predicate<Bytes32> kept;

    /** Those in the tree that no manifest needs which all nodes keep. */
    private final PendingReceipts pending;

    private final PinnedReceipts pinned;
    private final Set<Bytes32> doubledSlots = Collections.newSetFromMap(new NewestMap<>(MOST_DOUBLED));
    private final RequiredProofs required = new RequiredProofs();
    private final PrefixTree tree = new PrefixTree("receipts");

    /** What this node has published, and has no receipt for under its name. */
    private final TreeSet<Bytes32> unattested = new TreeSet<>();

    /** The pinned ones, without those that have expired and were found to stay for their manifest. */
    private final TreeSet<ReceiptFacts> expiring = new TreeSet<>(FIRST_TO_EXPIRE);

    /** Those that are kept outside the tree. */
    private final TreeSet<ReceiptFacts> outside = new TreeSet<>(FIRST_TO_EXPIRE);

    /**
     * @param manifests not changed here
     * @param kept whether the receipts of a capsule belong into the tree
     */
    ReceiptTable(
            NodeId self,
            int most,
            ManifestTable manifests,
            Predicate<Bytes32> kept,
            WriteBuffer rows,
            ReceiptChecker checker) {
        this.pending = new PendingReceipts(rows, checker);
        this.pinned = new PinnedReceipts(rows);
        this.kept = kept;
        this.self = self;
        this.most = most;
        this.manifests = manifests;
    }

    /** A manifest has become known, and may require what is here already. */
    void learned(Manifest manifest) {
        settle(manifest);
        if (manifest.description().publisher().equals(self)
                && required.missing(manifest).stream().anyMatch(RequiredProofs::isSignedFor)) {
            unattested.add(manifest.capsuleId());
        }
    }

    private void settle(Manifest manifest) {
        List<ReceiptFacts> settling = new ArrayList<>();
        Stream.concat(pinned.of(manifest.capsuleId()).stream(), pending.of(manifest.capsuleId()))
                .filter(receipt -> required.isMissing(receipt, manifest))
                .forEach(receipt -> {
                    required.settle(receipt, manifest);
                    settling.add(receipt);
                });
        settling.forEach(receipt -> place(receipt, tree.contains(receipt.id())));
    }

    /** A manifest is known no more: its receipts stay only until they expire, as all others do. */
    void forgotten(Manifest manifest) {
        for (ReceiptFacts receipt : pinned.of(manifest.capsuleId())) {
            required.remove(receipt);
            if (!tree.contains(receipt.id())) {
                forget(receipt);
            }
        }
        count(manifest);
    }

    /** Sees again which of a manifest's receipts stay with it, after it came into the table or tree or left them. */
    void count(Manifest manifest) {
        pinned.of(manifest.capsuleId()).stream()
                .filter(receipt -> tree.contains(receipt.id()))
                .forEach(receipt -> place(receipt, true));
    }

    /** Puts a receipt that stays where it belongs: among the pending ones, the pinned ones, or both. */
    private void place(ReceiptFacts receipt, boolean inTree) {
        StoredManifest stored = manifests.get(receipt.capsuleId());
        boolean settles = required.isSettledBy(receipt);
        if (inTree && !(settles && stored != null && manifests.isShared(stored.manifest()))) {
            pending.add(receipt);
        } else if (tree.contains(receipt.id())) {
            pending.remove(ReceiptKey.of(receipt));
        }
        if (inTree) {
            tree.put(receipt.id(), Bytes32.ZERO);
            outside.remove(receipt);
        } else {
            tree.remove(receipt.id());
            outside.add(receipt);
        }
        if (settles || !inTree) {
            pinned.add(receipt);
            expiring.add(receipt);
        } else {
            pinned.remove(receipt);
            expiring.remove(receipt);
        }
    }

    /** Whether a further receipt makes another give way. */
    public boolean isFull() {
        return pending.size() >= most;
    }

    /** A row of {@link Tables#PENDING_IDS}; false if it is damaged. */
    public boolean restoreIds(byte[] ids) {
        if (!SortedKeys.isSet(ids)) {
            return false;
        }
        tree.putAll(ids);
        pending.restore(ids);
        return true;
    }

    /** A row of {@link Tables#RECEIPT}. A pending receipt moves from there to its own tables, as after the repair of their indexes. */
    public Outcome restore(ReceiptFacts receipt, long currentCycle) {
        pinned.restore(receipt);
        return take(receipt, currentCycle);
    }

    /** Expired receipts stay outside the tree. */
    public Outcome add(ReceiptFacts receipt, long currentCycle) {
        return holds(receipt) ? Outcome.KNOWN : take(receipt, currentCycle);
    }

    /** In the tree or beside it; reads nothing from the store. */
    public boolean holds(ReceiptFacts receipt) {
        return tree.contains(receipt.id()) || outside.contains(receipt);
    }

    private Outcome take(ReceiptFacts receipt, long currentCycle) {
        StoredManifest stored = manifests.get(receipt.capsuleId());
        if (stored != null) {
            required.settle(receipt, stored.manifest());
        }
        if (RequiredProofs.isSignedFor(receipt.kindNumber()) && required.isSettledBy(receipt)) {
            unattested.remove(receipt.capsuleId());
        }
        if (required.isSettledBy(receipt)) {
            // Others that stayed in its place may be needless now.
            expiring.addAll(pinned.of(receipt.capsuleId()));
        }
        place(receipt, receipt.expiresCycle() >= currentCycle && kept.test(receipt.capsuleId()));
        makeRoom();
        return holds(receipt) ? Outcome.NEW : Outcome.GIVES_WAY;
    }

    private void makeRoom() {
        for (int gone = 0; gone < MOST_GIVING_WAY && pending.size() > most; gone++) {
            pending.nextToGiveWay().ifPresent(key -> leaveTree(key, required::isSettledBy));
        }
    }

    private void leaveTree(ReceiptKey key, Predicate<ReceiptFacts> stays) {
        ReceiptFacts receipt = get(key.id());
        if (receipt == null) {
            pending.remove(key);
            tree.remove(key.id());
        } else if (stays.test(receipt)) {
            place(receipt, false);
        } else {
            forget(receipt);
        }
    }

    /** Takes out of the tree what no longer belongs there. */
    void narrowTree() {
        Stream.concat(expiring.stream().map(ReceiptKey::of), pending.byExpiry())
                .filter(key -> !kept.test(key.capsuleId()))
                .toList()
                .forEach(key -> leaveTree(key, _ -> true));
    }

    /** The receipt that has the same slot of the same key, and says another thing. */
    public @Nullable ReceiptFacts rivalOf(ReceiptFacts receipt) {
        return receipt.slot()
                .flatMap(slot -> pinned.inSlot(slot).or(() -> pending.inSlot(slot)))
                .filter(other -> !other.equals(receipt))
                .orElse(null);
    }

    /** True the first time that somebody is seen to use this receipt's slot twice. */
    public boolean markDoubled(ReceiptFacts receipt) {
        return receipt.slot().map(doubledSlots::add).orElse(false);
    }

    /** Puts one receipt in the place of another of the same slot. */
    public void replace(ReceiptFacts rival, ReceiptFacts receipt, long currentCycle) {
        forget(rival);
        add(receipt, currentCycle);
    }

    /**
     * Takes receipts that have expired out of the tree. Those that a known manifest requires stay in the store as long as it
     * does, for whoever fetches the capsule later; the others go. Where the clock was set back they may be pending again.
     */
    void expire(long currentCycle) {
        pending.byExpiry()
                .takeWhile(key -> key.expiresCycle() < currentCycle)
                .limit(MOST_EXPIRING)
                .toList()
                .forEach(key -> leaveTree(key, this::isOfUse));
        while (!expiring.isEmpty() && expiring.first().expiresCycle() < currentCycle) {
            ReceiptFacts receipt = expiring.first();
            leaveTree(ReceiptKey.of(receipt), this::isOfUse);
            expiring.remove(receipt);
        }
        if (!outside.isEmpty() && outside.last().expiresCycle() >= currentCycle) {
            outside.descendingSet().stream()
                    .takeWhile(receipt -> receipt.expiresCycle() >= currentCycle)
                    .toList()
                    .forEach(receipt -> place(receipt, kept.test(receipt.capsuleId())));
        }
        makeRoom();
    }

    private boolean isOfUse(ReceiptFacts receipt) {
        return isRequired(receipt) && !required.isNeedless(receipt);
    }

    private void forget(ReceiptFacts receipt) {
        pending.remove(ReceiptKey.of(receipt));
        pinned.remove(receipt);
        tree.remove(receipt.id());
        expiring.remove(receipt);
        outside.remove(receipt);
        StoredManifest stored = manifests.get(receipt.capsuleId());
        if (stored != null && required.remove(receipt)) {
            settle(stored.manifest());
        }
    }

    public boolean isRequired(ReceiptFacts receipt) {
        StoredManifest stored = manifests.get(receipt.capsuleId());
        return stored != null && RequiredProofs.isOfRequiredKind(receipt, stored.manifest());
    }

    /** For whoever fetches the capsule: first the receipts that this node goes by itself. */
    public List<ReceiptFacts> requiredOf(Bytes32 capsuleId) {
        return Stream.concat(
                        pinned.of(capsuleId).stream(), pending.of(capsuleId).limit(MOST_READ))
                .distinct()
                .filter(this::isOfUse)
                .sorted(Comparator.comparing(receipt -> !required.isSettledBy(receipt)))
                .toList();
    }

    /** The kinds of proof that the manifest requires and that nothing here settles. */
    List<Integer> missing(Manifest manifest) {
        return required.missing(manifest);
    }

    /** The receipts that settle a capsule's proofs. */
    List<ReceiptFacts> settling(Bytes32 capsuleId) {
        return pinned.of(capsuleId).stream().filter(required::isSettledBy).toList();
    }

    /** Capsules that this node has published and should attest under its name, without these, at most {@code count}. */
    public List<Bytes32> unattested(Set<Bytes32> without, int count) {
        return unattested.stream()
                .filter(capsuleId -> !without.contains(capsuleId))
                .limit(count)
                .toList();
    }

    public boolean hasUnattested() {
        return !unattested.isEmpty();
    }

    public @Nullable ReceiptFacts get(Bytes32 id) {
        return pinned.get(id)
                .or(() -> tree.contains(id) ? pending.get(id) : Optional.empty())
                .orElse(null);
    }

    /** Whether there is one whose id begins with these bytes. */
    boolean contains(long start) {
        return pinned.contains(start) || tree.sizeAt(PrefixTree.prefixOf(start)) > 0;
    }

    public int size() {
        return tree.size() + outside.size();
    }

    /** Those that have not expired. */
    public PrefixTree tree() {
        return tree;
    }

    public List<ReceiptFacts> after(Optional<Bytes32> after, int limit) {
        return Stream.concat(
                        pinned.after(after).limit(limit), pending.after(after).limit(limit))
                .distinct()
                .sorted(Comparator.comparing(ReceiptFacts::id))
                .limit(limit)
                .toList();
    }
}
