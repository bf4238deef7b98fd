package org.nonos.mesh.state.catalogue;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.proof.receipt.ReceiptLimits;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.capsule.CapsuleDescription;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.catalogue.PinnedReceipts.Pin;
import org.nonos.mesh.state.receipt.ReceiptChecker;
import org.nonos.mesh.state.receipt.ReceiptFacts;
import org.nonos.mesh.state.tree.PrefixTree;

/**
 * The receipts that this node knows, and the tree over those that have not expired: which of them settle proofs that manifests require, and
 * which took whose slots. A receipt that a kept manifest requires stays with it. The others are pending, and only so many are kept: the
 * capsule with most loses the one that expires first.
 */
public final class ReceiptTable {

    /** Outside the tree, a capsule keeps this many receipts that settle nothing, for readers who lack another receipt's ring. */
    static final int MAX_SPARE = 8;

    /** Pending receipts that one question about a capsule has this node read. */
    private static final int MAX_READ = 64;

    /** No node accepts a receipt that expires further ahead than this. */
    private static final long MAX_AHEAD_CYCLES =
            ReceiptLimits.DEFAULTS.futureToleranceCycles() + ReceiptLimits.DEFAULTS.maxLifetimeCycles();

    private static final int MAX_DOUBLED = 16_384;

    private final NodeId self;
    private final int maxPending;
    private final ManifestTable manifests;
    private final Predicate<Bytes32> kept;
    private final Predicate<NodeId> hasRoom;
    private final StoredReceipts stored;
    private final PrefixTree tree;

    /** Those in the tree that no manifest needs which all nodes keep. */
    private final FairShare pending;

    private final PinnedReceipts pinned;
    private final KeyTable outside;
    private final KeyTable unattested;
    private final Set<Bytes32> doubledSlots = Collections.newSetFromMap(new NewestMap<>(MAX_DOUBLED));

    /**
     * @param manifests not changed here
     * @param kept whether the receipts of a capsule belong into the tree
     * @param hasRoom says whether the disk has room for a node's records
     */
    ReceiptTable(
            NodeId self,
            int maxPending,
            ManifestTable manifests,
            Predicate<Bytes32> kept,
            Predicate<NodeId> hasRoom,
            RowTables rows,
            ReceiptChecker checker) {
        this.self = self;
        this.maxPending = maxPending;
        this.manifests = manifests;
        this.kept = kept;
        this.hasRoom = hasRoom;
        this.stored = new StoredReceipts(rows, checker);
        this.tree = new PrefixTree("receipts", new StoredPages(rows, CatalogueTables.RECEIPT_TREE));
        this.pending = new FairShare(rows, CatalogueTables.PENDING);
        this.pinned = new PinnedReceipts(rows);
        this.outside = new KeyTable(rows, CatalogueTables.OUTSIDE);
        this.unattested = new KeyTable(rows, CatalogueTables.UNATTESTED);
    }

    /** A manifest has become known, and may require what is here already. */
    void learned(Manifest manifest) {
        settle(manifest);
        if (manifest.description().publisher().equals(self)
                && missing(manifest).stream().anyMatch(RequiredProofs::isSignedFor)) {
            unattested.add(manifest.capsuleId().toArray());
        }
    }

    private void settle(Manifest manifest) {
        for (int kind : missing(manifest)) {
            of(manifest.capsuleId(), Integer.MAX_VALUE)
                    .filter(receipt -> receipt.kindNumber() == kind && RequiredProofs.counts(receipt, manifest))
                    .findFirst()
                    .ifPresent(
                            receipt -> place(new Pin(RecordKey.of(receipt), kind, true), tree.contains(receipt.id())));
        }
    }

    /** Returns the capsule's pinned receipts, and then so many of its pending ones. */
    private Stream<ReceiptFacts> of(Bytes32 capsuleId, int maxPendingRead) {
        return keysOf(capsuleId, maxPendingRead).flatMap(key -> stored.get(key.id()).stream());
    }

    private Stream<RecordKey> keysOf(Bytes32 capsuleId, int maxPendingRead) {
        Stream<RecordKey> waiting = pending.size() == 0 || pending.sizeOf(capsuleId) == 0
                ? Stream.empty()
                : pending.of(capsuleId).limit(maxPendingRead);
        return Stream.concat(pinned.of(capsuleId).stream().map(Pin::key), waiting);
    }

    /** A manifest is known no more: its receipts stay only until they expire, as all others do. */
    void forgotten(Manifest manifest) {
        unattested.remove(manifest.capsuleId().toArray());
        for (Pin pin : pinned.of(manifest.capsuleId())) {
            if (tree.contains(pin.key().id())) {
                place(new Pin(pin.key(), pin.kind(), false), true);
            } else {
                forget(pin.key());
            }
        }
        evict(CapsuleDescription.MAX_REQUIRED_PROOFS);
    }

    /** Sees again which of a manifest's receipts stay with it, after it came into the table or tree or left them. */
    void count(Manifest manifest) {
        pinned.of(manifest.capsuleId()).stream()
                .filter(pin -> tree.contains(pin.key().id()))
                .forEach(pin -> place(pin, true));
    }

    /** Puts a stored receipt where it belongs: among the pending ones, the pinned ones, or both. */
    private void place(Pin receipt, boolean inTree) {
        RecordKey key = receipt.key();
        boolean wasInTree = tree.contains(key.id());
        if (inTree && !(receipt.settles() && manifests.isShared(key.group()))) {
            pending.add(key);
        } else if (wasInTree) {
            pending.remove(key);
        }
        if (!inTree) {
            tree.remove(key.id());
            outside.add(key.byCycle());
        } else if (!wasInTree) {
            tree.put(key.id(), Bytes32.ZERO);
            stored.watchExpiry(key);
            pinned.find(key).ifPresent(_ -> outside.remove(key.byCycle()));
        }
        if (receipt.settles() || !inTree) {
            pinned.put(receipt);
        } else {
            pinned.remove(key);
        }
    }

    /** Returns whether a further receipt would evict another. */
    public boolean isFull() {
        return pending.size() >= maxPending;
    }

    /** Expired receipts stay outside the tree. */
    public Outcome add(ReceiptFacts receipt, long currentCycle) {
        if (holds(receipt)) {
            return Outcome.KNOWN;
        }
        Optional<Manifest> manifest = manifests.manifest(receipt.capsuleId());
        boolean settles = manifest.filter(
                        it -> RequiredProofs.counts(receipt, it) && missing(it).contains(receipt.kindNumber()))
                .isPresent();
        boolean inTree = receipt.expiresCycle() >= currentCycle && kept.test(receipt.capsuleId());
        if (!hasRoomFor(receipt, manifest) || !(settles || inTree || hasSparePlace(receipt.capsuleId()))) {
            return Outcome.GIVES_WAY;
        }
        if (settles) {
            // Others that stayed in its place may be needless now.
            pinned.of(receipt.capsuleId()).forEach(pin -> stored.watchExpiry(pin.key()));
        }
        if (settles && RequiredProofs.isSignedFor(receipt.kindNumber())) {
            unattested.remove(receipt.capsuleId().toArray());
        }
        stored.put(receipt);
        stored.watchExpiry(RecordKey.of(receipt));
        place(new Pin(RecordKey.of(receipt), receipt.kindNumber(), settles), inTree);
        return evict(1) == 0 || holds(receipt) ? Outcome.NEW : Outcome.GIVES_WAY;
    }

    /** An anonymous receipt counts as a record of its capsule's publisher. */
    private boolean hasRoomFor(ReceiptFacts receipt, Optional<Manifest> manifest) {
        return hasRoom.test(receipt.prover()
                .or(() -> manifest.map(it -> it.description().publisher()))
                .orElse(EstablishedNodes.NOBODY));
    }

    private boolean hasSparePlace(Bytes32 capsuleId) {
        return pinned.of(capsuleId).stream().filter(pin -> !pin.settles()).count() < MAX_SPARE;
    }

    /** Returns whether the receipt is in the tree or beside it. */
    public boolean holds(ReceiptFacts receipt) {
        return tree.contains(receipt.id())
                || (outside.size() > 0 && pinned.find(RecordKey.of(receipt)).isPresent());
    }

    /** Evicts at most so many pending receipts beyond the limit, and returns their number. */
    private int evict(int max) {
        int evicted = 0;
        for (; evicted < max && pending.size() > maxPending; evicted++) {
            Optional<RecordKey> next = pending.next();
            if (next.isEmpty()) {
                break;
            }
            leaveTree(next.get(), _ -> false);
        }
        return evicted;
    }

    /** A receipt that settles a proof always stays beside the tree. Another one stays if it passes the test and has a place. */
    private void leaveTree(RecordKey key, Predicate<ReceiptFacts> isSpare) {
        Optional<Pin> pin = pinned.find(key);
        pin.filter(Pin::settles)
                .or(() -> stored.get(key.id())
                        .filter(receipt -> isSpare.test(receipt) && (pin.isPresent() || hasSparePlace(key.group())))
                        .map(receipt -> new Pin(key, receipt.kindNumber(), false)))
                .ifPresentOrElse(staying -> place(staying, false), () -> forget(key));
    }

    /** Takes out of the tree what no longer belongs there. */
    void narrowTree() {
        stored.watched().filter(key -> !kept.test(key.group())).toList().forEach(key -> leaveTree(key, _ -> true));
    }

    /** The receipt that has the same slot of the same key, and says another thing. */
    public @Nullable ReceiptFacts rivalOf(ReceiptFacts receipt) {
        return receipt.slot()
                .flatMap(stored::inSlot)
                .filter(other -> !other.equals(receipt))
                .orElse(null);
    }

    /** True the first time that somebody is seen to use this receipt's slot twice. */
    public boolean markDoubled(ReceiptFacts receipt) {
        return receipt.slot().map(doubledSlots::add).orElse(false);
    }

    /** Puts one receipt in the place of another of the same slot. */
    public void replace(ReceiptFacts rival, ReceiptFacts receipt, long currentCycle) {
        forget(RecordKey.of(rival));
        add(receipt, currentCycle);
    }

    /**
     * Takes receipts that have expired out of the tree. Those that a known manifest requires stay in the store as long as it does, for
     * whoever fetches the capsule later; the others go. Where the clock was set back, they may be pending again.
     *
     * @return whether more than {@code max} receipts have expired or lie beyond the limit, so that another call should follow
     */
    boolean expire(long currentCycle, int max) {
        List<RecordKey> expired = stored.takeExpired(currentCycle, max);
        expired.forEach(key -> leaveTree(key, this::isOfUse));
        outside.after(new ByteWriter(Long.BYTES).i64(currentCycle).toArray())
                .map(RecordKey::ofCycleKey)
                .takeWhile(key -> key.cycle() <= currentCycle + MAX_AHEAD_CYCLES)
                .filter(key -> kept.test(key.group()))
                .limit(max)
                .toList()
                .forEach(key -> pinned.find(key).ifPresent(pin -> place(pin, true)));
        // What has just come back may be evicted again, which is no reason for another call.
        return evict(max + 1) > max || expired.size() == max;
    }

    /**
     * Takes receipts out of the tree that were accepted under a wrong clock or cycle length, and that other nodes refuse. They are treated
     * as expired ones.
     *
     * @param confirmedCycle is the current cycle, on which another node agrees. A clock that is behind must not empty the tree.
     */
    public void dropPostdated(long confirmedCycle, int max) {
        for (RecordKey key : stored.expiringAfter(confirmedCycle + MAX_AHEAD_CYCLES)
                .limit(max)
                .toList()) {
            stored.unwatch(key);
            leaveTree(key, this::isOfUse);
        }
    }

    /** Nobody needs a receipt for a publication if its publisher's own is here, or if it names somebody else. */
    private boolean isOfUse(ReceiptFacts receipt) {
        boolean needless = RequiredProofs.isSignedFor(receipt.kindNumber())
                && !pinned.settles(RecordKey.of(receipt))
                && (receipt.prover().isPresent() || pinned.isSettled(receipt.capsuleId(), receipt.kindNumber()));
        return !needless && isRequired(receipt);
    }

    private void forget(RecordKey key) {
        boolean settled = pinned.settles(key);
        pending.remove(key);
        pinned.remove(key);
        tree.remove(key.id());
        outside.remove(key.byCycle());
        stored.remove(key);
        if (settled) {
            manifests.manifest(key.group()).ifPresent(this::settle);
        }
    }

    public boolean isRequired(ReceiptFacts receipt) {
        return manifests
                .manifest(receipt.capsuleId())
                .filter(manifest -> RequiredProofs.isOfRequiredKind(receipt, manifest))
                .isPresent();
    }

    /** For whoever fetches the capsule: first the receipts that this node goes by itself. */
    public List<ReceiptFacts> requiredOf(Bytes32 capsuleId) {
        return of(capsuleId, MAX_READ)
                .distinct()
                .filter(this::isOfUse)
                .sorted(Comparator.comparing(receipt -> !pinned.settles(RecordKey.of(receipt))))
                .toList();
    }

    /** The kinds of proof that the manifest requires and that nothing here settles. */
    List<Integer> missing(Manifest manifest) {
        return manifest.description().requiredProofs().stream()
                .filter(kind -> !pinned.isSettled(manifest.capsuleId(), kind))
                .toList();
    }

    /** The receipts that settle a capsule's proofs. */
    List<ReceiptFacts> settling(Bytes32 capsuleId) {
        return pinned.of(capsuleId).stream()
                .filter(Pin::settles)
                .flatMap(pin -> stored.get(pin.key().id()).stream())
                .toList();
    }

    /** Capsules that this node has published and should attest under its name, without these, at most {@code count}. */
    public List<Bytes32> unattested(Set<Bytes32> without, int count) {
        return unattested
                .ids(Optional.empty())
                .filter(capsuleId -> !without.contains(capsuleId))
                .limit(count)
                .toList();
    }

    public boolean hasUnattested() {
        return unattested.size() > 0;
    }

    public @Nullable ReceiptFacts get(Bytes32 id) {
        return outside.size() > 0 || tree.hasStart(id.start()) ? stored.get(id).orElse(null) : null;
    }

    /** Whether there is one whose id begins with these bytes. */
    boolean contains(long start) {
        return tree.hasStart(start) || (outside.size() > 0 && stored.contains(start));
    }

    public int size() {
        return tree.size() + outside.size();
    }

    /** Those that have not expired. */
    public PrefixTree tree() {
        return tree;
    }

    /** Returns a page of one capsule's receipts, in the order of their ids. */
    public List<ReceiptFacts> about(Bytes32 capsuleId, Optional<Bytes32> after, int limit) {
        return keysOf(capsuleId, Integer.MAX_VALUE)
                .map(RecordKey::id)
                .filter(id -> after.map(last -> id.compareTo(last) > 0).orElse(true))
                .sorted()
                .distinct()
                .flatMap(id -> stored.get(id).stream())
                .limit(limit)
                .toList();
    }

    public List<ReceiptFacts> after(Optional<Bytes32> after, int limit) {
        return stored.after(after).limit(limit).toList();
    }
}
