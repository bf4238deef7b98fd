package org.nonos.mesh.state.catalogue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.proof.ReceiptKind;
import org.nonos.mesh.proof.attached.ProvedReceipt;
import org.nonos.mesh.protocol.capsule.AccessKey;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.PatchName;
import org.nonos.mesh.protocol.capsule.WithdrawalName;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.topology.Storers;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.CapsuleInfo;
import org.nonos.mesh.state.api.Limits;
import org.nonos.mesh.state.api.Owners;
import org.nonos.mesh.state.catalogue.Tables.StoredManifest;
import org.nonos.mesh.state.message.RootsFrame;
import org.nonos.mesh.state.message.StreamMessage.Tree;
import org.nonos.mesh.state.receipt.ReceiptChecker;
import org.nonos.mesh.state.receipt.ReceiptFacts;
import org.nonos.mesh.state.tree.PrefixTree;

/**
 * What this node knows: manifests and what it holds of them, with the tables of receipts, holders and what it runs, and the
 * three trees over it. Only verified records come in; each change names what must be written for it.
 *
 * <p>A manifest ends {@value #MANIFEST_DAYS} days after the last cycle in which its capsule was offered. What this node has
 * published or serves it keeps beyond that, and however many manifests there are. What it only reads has no effect on these
 * tables, which other nodes can query: those records lie in {@link PrivateRecords}.
 */
public final class Catalogue {

    public static final int MANIFEST_DAYS = 30;

    /** A private capsule whose key has just been revoked goes by names that match nothing, and never by its id. */
    private static final AccessKey NO_KEY = new AccessKey(Bytes32.ZERO);

    /** One step expires or evicts at most this many records of each kind, which takes some tens of milliseconds. */
    private static final int MAX_EXPIRING = 512;

    /** Trust and routing have this many cycles after a start to report the established nodes again. */
    private static final int CONFIRMING_CYCLES = 10;

    private final NodeId self;
    private final long manifestCycles;
    private final ManifestTable manifests;
    private final ReceiptTable receipts;
    private final ProofTable proofs;
    private final HolderTable holders;
    private final EstablishedNodes established;
    private final RingArchive rings;
    private final RunningTable running;
    private final PrivateRecords privateRecords;
    private final TreeMap<Bytes32, Long> held = new TreeMap<>();
    private final CapsuleMarks marks = new CapsuleMarks();
    private final ClaimTable claims = new ClaimTable();
    private final CacheTable cache = new CacheTable();

    /** These unfinished copies have lost their manifests, and their files are still to be deleted. */
    private final List<Bytes32> abandoned = new ArrayList<>();

    private final DenyList denied = new DenyList();
    private final OfferReviews reviews = new OfferReviews();
    private final AccessTable access;
    private final ContentLeases leases = new ContentLeases();
    private final long maxCapsuleBytes;
    private long seenMarks;
    private long holdChanges;
    private Storers storers = Storers.NONE;

    private final KeyTable ownOffers;
    private boolean hasMoreToExpire;
    private long firstCycle = Long.MAX_VALUE;

    /** No offer of this node's ends before this cycle. */
    private long firstOfferEndCycle = Long.MAX_VALUE;

    /** Capsules that somebody works on, and how many do. */
    private final Map<Bytes32, Integer> inUse = new HashMap<>();

    /** Reads the trees from the store. */
    public Catalogue(NodeId self, Limits limits, ProofCycles cycles, WriteBuffer rows, ReceiptChecker checker) {
        long cyclesPerDay = cycles.perDay();
        this.self = self;
        this.maxCapsuleBytes = limits.maxCapsuleBytes();
        this.manifestCycles = MANIFEST_DAYS * cyclesPerDay;
        this.manifests = new ManifestTable(limits.maxManifests(), cycles, rows);
        this.established = new EstablishedNodes(self, manifests);
        this.receipts = new ReceiptTable(
                self, limits.maxReceipts(), manifests, this::keeps, established::hasRoomFor, rows, checker);
        this.proofs = new ProofTable(rows, manifests, established);
        this.rings = new RingArchive(rows, checker.rings());
        this.holders = new HolderTable(
                limits.maxHolders(),
                limits.maxHoldersPerCapsule(),
                cyclesPerDay,
                established,
                rows,
                this::reviewManifest);
        this.ownOffers = new KeyTable(rows, CatalogueTables.OWN_OFFERS);
        this.running = new RunningTable(limits.maxRunning());
        this.privateRecords = new PrivateRecords(limits, cyclesPerDay, established, manifests.patches());
        this.access = new AccessTable(self, reviews);
    }

    /** At the start its last offer is not known yet: {@code currentCycle} is 0 then, and the next {@link #expire} decides. */
    public Outcome add(StoredManifest stored, long currentCycle, List<Write> writes) {
        Manifest manifest = stored.manifest();
        Bytes32 id = manifest.capsuleId();
        if (manifests.contains(id)) {
            return Outcome.KNOWN;
        }
        if (manifest.isPrivate()) {
            return Outcome.OVER;
        }
        boolean isOver = isOver(manifest, currentCycle);
        if (isOver && !isNeededHere(manifest)) {
            return Outcome.OVER;
        }
        if (!established.hasRoomFor(manifest.description().publisher()) && !holds(id)) {
            return Outcome.GIVES_WAY;
        }
        manifests.put(stored, lastOffered(manifest));
        if (isOver) {
            manifests.keepUnshared(manifest);
        } else {
            share(manifest, writes);
        }
        if (!manifests.contains(id)) {
            return Outcome.GIVES_WAY;
        }
        privateRecords.removeManifest(id, writes);
        receipts.learned(manifest);
        proofs.learned(manifest);
        holders.manifestKnown(id, true);
        withdrawnBy(manifest)
                .ifPresent(target -> Stream.concat(Stream.of(target), patches().leadingTo(target))
                        .map(Manifest::capsuleId)
                        .forEach(reviews::add));
        return Outcome.NEW;
    }

    /** Returns the held capsule that this manifest withdraws. */
    private Optional<Manifest> withdrawnBy(Manifest manifest) {
        return WithdrawalName.of(manifest.description())
                .map(WithdrawalName::target)
                .filter(this::holds)
                .map(this::manifest)
                .map(StoredManifest::manifest)
                .filter(this::isWithdrawn);
    }

    /** Returns whether the publisher has withdrawn the capsule, or the capsule that this patch produces. */
    public boolean isWithdrawn(Manifest manifest) {
        Bytes32 id = PatchName.of(manifest.description()).map(PatchName::target).orElse(manifest.capsuleId());
        return marks.isWithdrawn(id)
                || manifests.hasWithdrawal(manifest.description().publisher(), id);
    }

    private boolean isOver(Manifest manifest, long currentCycle) {
        return lastOffered(manifest) < currentCycle - manifestCycles || !keeps(manifest.capsuleId());
    }

    /** Whether this node keeps the capsule's records for others. */
    public boolean keeps(Bytes32 capsuleId) {
        return storers.keeps(self, capsuleId);
    }

    public Storers storers() {
        return storers;
    }

    /** What others keep from now on leaves the trees. */
    public void storers(Storers now, List<Write> writes) {
        boolean moved = now.radius() != storers.radius() || !now.find(self).equals(storers.find(self));
        storers = now;
        established.verified(now.verified());
        if (moved && now.radius() > 0) {
            manifests
                    .after(Optional.empty())
                    .map(StoredManifest::manifest)
                    .filter(manifest -> !keeps(manifest.capsuleId()))
                    .toList()
                    .forEach(manifest -> end(manifest, writes));
            receipts.narrowTree();
        }
    }

    private long lastOffered(Manifest manifest) {
        return Math.max(manifest.description().publishedCycle(), holders.offeredUntil(manifest.capsuleId()));
    }

    public boolean isOwn(Manifest manifest) {
        return manifest.description().publisher().equals(self);
    }

    private boolean isNeededHere(Manifest manifest) {
        return isOwn(manifest) || serves(manifest.capsuleId());
    }

    private boolean isNeededPrivately(Bytes32 capsuleId) {
        return holds(capsuleId) || isInUse(capsuleId) || claims.isClaimed(capsuleId);
    }

    private void end(Manifest manifest, List<Write> writes) {
        if (manifests.unshare(manifest)) {
            receipts.count(manifest);
        }
        if (!isNeededHere(manifest)) {
            forget(manifest, writes);
        }
    }

    private void share(Manifest manifest, List<Write> writes) {
        manifests.share(manifest, lastOffered(manifest));
        receipts.count(manifest);
        if (manifests.isOverfull()) {
            evictManifest(writes);
        }
    }

    private void evictManifest(List<Write> writes) {
        manifests.evict().ifPresent(other -> {
            receipts.count(other);
            if (!isNeededHere(other)) {
                forget(other, writes);
            }
        });
    }

    private void forget(Manifest manifest, List<Write> writes) {
        Bytes32 id = manifest.capsuleId();
        StoredManifest stored = manifests.get(id);
        if (stored != null && isNeededPrivately(id)) {
            privateRecords.add(stored, writes);
            receipts.settling(id).forEach(proof -> privateRecords.add(proof, writes));
        } else if (privateRecords.manifest(id) == null) {
            forgetPrivate(id, writes);
        }
        withdrawnBy(manifest).ifPresent(target -> writes.addAll(marks.withdraw(target.capsuleId())));
        proofs.forgetPublic(manifest, privateRecords.manifest(id) != null);
        manifests.remove(manifest);
        receipts.forgotten(manifest);
        holders.manifestKnown(manifest.capsuleId(), false);
    }

    private void forgetPrivate(Bytes32 capsuleId, List<Write> writes) {
        StoredManifest known = manifest(capsuleId);
        if (known != null) {
            proofs.forgetPrivate(known.manifest());
            if (baseOwner(capsuleId) != BaseOwner.OPERATOR) {
                // Without its manifest and marks, nothing would ever count or evict this file.
                writes.addAll(noGenerations(known.manifest()));
                abandoned.add(capsuleId);
            }
        }
        privateRecords.remove(capsuleId, writes);
        writes.addAll(unmark(capsuleId));
    }

    /** Returns the capsules whose unfinished files must be deleted because their manifests have ended, and forgets them. */
    public List<Bytes32> takeAbandoned() {
        List<Bytes32> taken = List.copyOf(abandoned);
        abandoned.clear();
        return taken;
    }

    /** Forgets which publishers were established in the last run, once there has been time to report them again. */
    public void reviewEstablished(long currentCycle) {
        firstCycle = Math.min(firstCycle, currentCycle);
        if (currentCycle - firstCycle >= CONFIRMING_CYCLES) {
            manifests.forgetUnconfirmedPublishers();
        }
    }

    /**
     * Ends what is over or beyond a limit, or a part of that if {@link #hasMoreToExpire} says so afterwards.
     *
     * @param believedCycle decides what is over, and is earlier than the current cycle while the clock is in doubt
     */
    public void expire(long believedCycle, List<Write> writes) {
        hasMoreToExpire = expireManifests(believedCycle, writes);
        hasMoreToExpire |= receipts.expire(believedCycle, MAX_EXPIRING);
        hasMoreToExpire |= holders.expire(believedCycle, MAX_EXPIRING);
        hasMoreToExpire |= privateRecords.holders().expire(believedCycle, MAX_EXPIRING);
        rings.expire(believedCycle);
        proofs.rotateLacking();
        privateRecords
                .evictable(this::isNeededPrivately, believedCycle - manifestCycles)
                .forEach(id -> forgetPrivate(id, writes));
        trimAccess(writes);
    }

    public void trimAccess(List<Write> writes) {
        access.trim(this::isNeededPrivately, writes);
    }

    public boolean hasMoreToExpire() {
        return hasMoreToExpire;
    }

    /** Returns whether more manifests are waiting. */
    private boolean expireManifests(long currentCycle, List<Write> writes) {
        List<Bytes32> due = manifests.takeReviews(currentCycle - manifestCycles, MAX_EXPIRING);
        for (Bytes32 id : due) {
            manifests
                    .manifest(id)
                    .filter(manifest -> isOver(manifest, currentCycle))
                    .ifPresentOrElse(manifest -> end(manifest, writes), () -> reviewManifest(id));
        }
        int evicted = 0;
        for (; evicted < MAX_EXPIRING && manifests.isOverfull(); evicted++) {
            evictManifest(writes);
        }
        boolean hasMore = due.size() == MAX_EXPIRING || evicted == MAX_EXPIRING;
        for (Manifest manifest : hasMore ? List.<Manifest>of() : manifests.someUnshared(MAX_EXPIRING)) {
            if (manifests.contains(manifest.capsuleId()) && !isOver(manifest, currentCycle)) {
                share(manifest, writes);
            }
            if (manifests.contains(manifest.capsuleId())
                    && !manifests.isShared(manifest.capsuleId())
                    && !isNeededHere(manifest)) {
                forget(manifest, writes);
            }
        }
        return hasMore;
    }

    private void reviewManifest(Bytes32 capsuleId) {
        if (manifests.isShared(capsuleId)) {
            manifests.manifest(capsuleId).ifPresent(manifest -> manifests.review(capsuleId, lastOffered(manifest)));
        }
    }

    /** Queues all of this node's holder records for a review, because the node may have stopped before it corrected one. */
    public void reviewOwnOffers() {
        for (Bytes32 name : ownOffers.ids(Optional.empty()).toList()) {
            if (holders.latest(name, self).isPresent()) {
                reviews.add(name);
            } else {
                ownOffers.remove(name.toArray());
            }
        }
    }

    /** An offer of somebody who holds a capsule, or of this node. */
    public Outcome offer(Holder offer, long currentCycle, List<Write> writes) {
        StoredManifest known = manifests.get(offer.capsuleId());
        if (!established.hasRoomFor(offer.holder())
                && holders.latest(offer.capsuleId(), offer.holder()).isEmpty()) {
            return Outcome.GIVES_WAY;
        }
        Outcome outcome = holders.add(offer, known != null, currentCycle);
        if (offer.holder().equals(self)) {
            ownOffers.add(offer.capsuleId().toArray());
            reviews.add(offer.capsuleId());
        }
        if (outcome == Outcome.NEW
                && known != null
                && !manifests.isShared(offer.capsuleId())
                && !isOver(known.manifest(), currentCycle)) {
            share(known.manifest(), writes);
        }
        return outcome;
    }

    public ReceiptTable receipts() {
        return receipts;
    }

    public ProofTable proofs() {
        return proofs;
    }

    /** Returns the encoded receipts for another node that fetches the capsule. A private proof is among them only if this node serves it. */
    public Stream<byte[]> receiptsForOthers(Bytes32 capsuleId) {
        Optional<byte[]> attached = Optional.ofNullable(manifests.get(capsuleId))
                .map(StoredManifest::manifest)
                .filter(ProvedReceipt::isRequiredBy)
                .flatMap(manifest -> serves(capsuleId)
                        ? proofs.of(manifest).map(proof -> proof.receipt().encode())
                        : proofs.publicProof(capsuleId));
        return Stream.concat(
                attached.stream(), receipts.requiredOf(capsuleId).stream().map(ReceiptFacts::encoded));
    }

    /** Returns the encoded receipts of a private capsule, for a node that has its key. */
    public Stream<byte[]> privateReceipts(Manifest manifest) {
        return Stream.concat(
                proofs.of(manifest).map(proof -> proof.receipt().encode()).stream(),
                privateRecords.proofs(manifest.capsuleId()).stream().map(ReceiptFacts::encoded));
    }

    public AccessTable access() {
        return access;
    }

    /** Returns whether the capsule's manifest is private or, while that is unknown, whether a label has said so. */
    public boolean isPrivate(Bytes32 capsuleId) {
        StoredManifest known = manifest(capsuleId);
        return known != null
                ? known.manifest().isPrivate()
                : access.key(capsuleId).isPresent();
    }

    /** Returns the name that the capsule has in this node's holder records and swarm offers. */
    public Bytes32 offeredName(Bytes32 capsuleId) {
        return isPrivate(capsuleId) ? access.key(capsuleId).orElse(NO_KEY).alias(capsuleId) : capsuleId;
    }

    /** Returns the name under which this node asks another for the capsule. */
    public Bytes32 requestName(Bytes32 capsuleId, NodeId holder) {
        if (!isPrivate(capsuleId)) {
            return capsuleId;
        }
        // The owner of several zones asks each holder with the key of that holder's zone.
        return access.keys(capsuleId).stream()
                .skip(1)
                .filter(key -> holders.latest(key.alias(capsuleId), holder).isPresent())
                .findFirst()
                .or(() -> access.key(capsuleId))
                .orElse(NO_KEY)
                .token(capsuleId, holder);
    }

    private Stream<Bytes32> offeredNames(Bytes32 capsuleId) {
        return Stream.concat(
                Stream.of(offeredName(capsuleId)),
                access.keys(capsuleId).stream().skip(1).map(key -> key.alias(capsuleId)));
    }

    public RingArchive rings() {
        return rings;
    }

    public PrivateRecords privateRecords() {
        return privateRecords;
    }

    /** The kinds of proof that the manifest requires and that no receipt here settles, public or private. */
    public List<Integer> missingProofs(Manifest manifest) {
        return receipts.missing(manifest).stream()
                .filter(kind -> !privateRecords.hasProof(manifest.capsuleId(), kind))
                .filter(kind -> kind != ReceiptKind.PROVED.wireNumber()
                        || proofs.of(manifest).isEmpty())
                .toList();
    }

    /** Whether the capsule may be used: nothing is missing but what its publisher's signature says as well. */
    public boolean isProven(Manifest manifest) {
        return missingProofs(manifest).stream().allMatch(RequiredProofs::isSignedFor);
    }

    /** Who offers the capsule, by public and private records: never for an answer to another node. */
    public List<NodeId> offering(Bytes32 capsuleId, long cycle) {
        Stream<NodeId> offers = Stream.of(holders, privateRecords.holders())
                .flatMap(table -> offeredNames(capsuleId).flatMap(name -> table.offering(name, cycle).stream()));
        return Stream.concat(isPrivate(capsuleId) ? access.holders(capsuleId) : Stream.empty(), offers)
                .distinct()
                .filter(holder -> !hasWithdrawn(capsuleId, holder))
                .toList();
    }

    /** By the holder's last record, public or private. */
    public boolean hasWithdrawn(Bytes32 capsuleId, NodeId holder) {
        return Stream.of(holders, privateRecords.holders())
                .flatMap(table -> offeredNames(capsuleId).flatMap(name -> table.latest(name, holder).stream()))
                .max(Comparator.comparingLong(Holder::untilCycle))
                .filter(Holder::isWithdrawal)
                .isPresent();
    }

    public EstablishedNodes established() {
        return established;
    }

    public RunningTable running() {
        return running;
    }

    public HolderTable holders() {
        return holders;
    }

    public void hold(Bytes32 capsuleId, long offeredUntilCycle, List<Write> writes) {
        held.put(capsuleId, offeredUntilCycle);
        writes.addAll(marks.forgetParts(capsuleId));
        holdChanges++;
        firstOfferEndCycle = Math.min(firstOfferEndCycle, offeredUntilCycle);
        writes.add(Tables.held(capsuleId, offeredUntilCycle));
    }

    public void loseHold(Bytes32 capsuleId, List<Write> writes) {
        if (held.remove(capsuleId) != null) {
            writes.add(Tables.notHeld(capsuleId));
            reviews.add(capsuleId);
        }
    }

    /** Grows with every capsule that comes to be held, and every offer. */
    public long holdChanges() {
        return holdChanges + marks.changes();
    }

    NavigableSet<Bytes32> held() {
        return Collections.unmodifiableNavigableSet(held.navigableKeySet());
    }

    public boolean holds(Bytes32 capsuleId) {
        return held.containsKey(capsuleId);
    }

    /** Returns whether others may know that the copy is here. That stays so while the node uploads nothing. */
    public boolean isListed(Bytes32 capsuleId) {
        return holds(capsuleId) && !marks.isUnlisted(capsuleId);
    }

    /** Returns whether the node offers and uploads the copy now. */
    public boolean serves(Bytes32 capsuleId) {
        return holds(capsuleId) && mayServe(capsuleId);
    }

    /** Returns whether the operator lets this node serve the capsule, whether or not the node holds it yet. */
    public boolean mayServe(Bytes32 capsuleId) {
        StoredManifest known = manifest(capsuleId);
        boolean own = known != null && isOwn(known.manifest());
        return !marks.isUnlisted(capsuleId) && (own || seeds()) && (known == null || isServable(known.manifest()));
    }

    private boolean isServable(Manifest manifest) {
        return !isWithdrawn(manifest)
                && (!manifest.isPrivate() || !access.keys(manifest.capsuleId()).isEmpty());
    }

    /** Returns whether the copy needs a holder record. The publisher of a private capsule makes none, because the label names her node. */
    public boolean announces(Bytes32 capsuleId) {
        StoredManifest known = manifest(capsuleId);
        return serves(capsuleId) && (known == null || !known.manifest().isPrivate() || !isOwn(known.manifest()));
    }

    /** Returns whether the node uploads what others have published. */
    public boolean seeds() {
        return !marks.isUnlisted(CapsuleMarks.OF_OTHERS);
    }

    public DenyList denied() {
        return denied;
    }

    /** A patch counts as denied with its target, because it contains some or all of that content. */
    public boolean isDenied(Bytes32 capsuleId) {
        return denied.contains(capsuleId)
                || patchTarget(capsuleId).filter(denied::contains).isPresent();
    }

    public PatchTable patches() {
        return manifests.patches();
    }

    /** Returns the capsule that this one claims to produce, if it is a patch. */
    public Optional<Bytes32> patchTarget(Bytes32 capsuleId) {
        return Optional.ofNullable(manifest(capsuleId))
                .flatMap(known -> PatchName.of(known.manifest().description()))
                .map(PatchName::target);
    }

    /** May name a capsule twice. */
    public Stream<Bytes32> heldOrInUse() {
        return Stream.concat(held.keySet().stream(), inUse.keySet().stream());
    }

    public CapsuleMarks marks() {
        return marks;
    }

    public ClaimTable claims() {
        return claims;
    }

    public CacheTable cache() {
        return cache;
    }

    /** Returns who owns the copy apart from its claims. What this node has published or pinned is always the operator's. */
    public BaseOwner baseOwner(Bytes32 capsuleId) {
        StoredManifest known = manifest(capsuleId);
        boolean own = known != null && isOwn(known.manifest());
        return own || marks.isPinned(capsuleId) ? BaseOwner.OPERATOR : marks.baseOwner(capsuleId);
    }

    /** Sets the copy's base owner, and whether others may know of the copy. An offer of a copy that becomes unlisted is withdrawn. */
    public List<Write> keep(Bytes32 capsuleId, BaseOwner baseOwner, boolean listed) {
        if (!listed && isListed(capsuleId)) {
            reviews.add(capsuleId);
        }
        List<Write> writes = new ArrayList<>();
        if (listed && marks.isUnlisted(capsuleId) && !holds(capsuleId)) {
            writes.addAll(marks.noteParts(capsuleId, CapsuleMarks.PartsOrigin.UNLISTED));
        }
        writes.addAll(marks.keep(capsuleId, baseOwner, listed));
        if (baseOwner != BaseOwner.CACHE) {
            writes.addAll(cache.remove(capsuleId));
        }
        return writes;
    }

    /** Forgets the pin and the base owner of a copy that is deleted. Its claims stay. */
    public List<Write> unmark(Bytes32 capsuleId) {
        return Stream.concat(marks.clear(capsuleId).stream(), cache.remove(capsuleId).stream())
                .toList();
    }

    /** Returns the names of the capsule's owners. The operator or the cache comes first, but only if there is a copy. */
    private List<String> owners(Bytes32 capsuleId) {
        boolean hasCopy = holds(capsuleId) || cache.storedBytes(capsuleId).orElse(0) > 0;
        Stream<String> baseOwner = switch (hasCopy ? baseOwner(capsuleId) : BaseOwner.NOBODY) {
            case OPERATOR -> Stream.of(Owners.OPERATOR);
            case CACHE -> Stream.of(Owners.CACHE);
            case NOBODY -> Stream.empty();
        };
        return Stream.concat(baseOwner, claims.on(capsuleId).map(ClaimTable.Claim::owner))
                .toList();
    }

    /** Sets whether this node serves what others have published. */
    public List<Write> seed(boolean seeds) {
        List<Write> writes = marks.unlist(CapsuleMarks.OF_OTHERS, !seeds);
        if (!writes.isEmpty()) {
            held.keySet().forEach(reviews::add);
        }
        return writes;
    }

    public OfferReviews reviews() {
        return reviews;
    }

    public ContentLeases leases() {
        return leases;
    }

    public boolean isInUse(Bytes32 capsuleId) {
        return inUse.containsKey(capsuleId);
    }

    /** Of a capsule that is too long to have been fetched there are none, whatever its manifest claims. */
    public List<Write> noGenerations(Manifest manifest) {
        int count = manifest.description().length() > maxCapsuleBytes
                ? 0
                : manifest.description().layout().generations();
        return IntStream.range(0, count)
                .mapToObj(at -> Write.delete(Tables.GENERATION, Tables.generationKey(manifest.capsuleId(), at)))
                .toList();
    }

    /** Whether this node has offered it since it came to hold it. */
    public boolean wasOffered(Bytes32 capsuleId) {
        return held.getOrDefault(capsuleId, 0L) > 0;
    }

    /** While a capsule is fetched or its content checked, its manifest stays; until {@link #release}. */
    public void use(Bytes32 capsuleId) {
        inUse.merge(capsuleId, 1, Integer::sum);
    }

    public void release(Bytes32 capsuleId) {
        inUse.computeIfPresent(capsuleId, (_, users) -> users == 1 ? null : users - 1);
    }

    /** Held capsules whose offer ends before the cycle, at most {@code most}. */
    public List<Bytes32> offersEndingBefore(long cycle, int most) {
        if (firstOfferEndCycle >= cycle && seenMarks == marks.changes()) {
            return List.of();
        }
        List<Bytes32> ending = held.entrySet().stream()
                .filter(entry -> entry.getValue() < cycle && announces(entry.getKey()))
                .limit(most)
                .map(Map.Entry::getKey)
                .toList();
        if (ending.isEmpty()) {
            seenMarks = marks.changes();
            firstOfferEndCycle = held.entrySet().stream()
                    .filter(entry -> announces(entry.getKey()))
                    .map(Map.Entry::getValue)
                    .min(Long::compare)
                    .orElse(Long.MAX_VALUE);
        }
        return ending;
    }

    /** Public or private: answers to other nodes come from {@link #manifests}. */
    public @Nullable StoredManifest manifest(Bytes32 capsuleId) {
        StoredManifest known = manifests.get(capsuleId);
        return known != null ? known : privateRecords.manifest(capsuleId);
    }

    /** Returns the sentence for a capsule whose manifest this node lacks. */
    public String whyUnknown(Bytes32 capsuleId) {
        return isPrivate(capsuleId)
                ? "No node that has this private release has answered. Its publisher or a seed must be online."
                : "No manifest of this capsule is known here. Check the id, or try again after its announcement has arrived."
                        + " A private release is found only through its label.";
    }

    /** Counts the public and private manifests, without those of patches. */
    public int manifestCount() {
        return manifests.size() + privateRecords.manifestCount() - patchCount();
    }

    public int patchCount() {
        return manifests.patches().size()
                + (int) privateRecords.manifests().stream()
                        .filter(stored -> isPatch(stored) && !stored.manifest().isPrivate())
                        .count();
    }

    private static boolean isPatch(StoredManifest stored) {
        return PatchName.isPatch(stored.manifest());
    }

    /** Grows with each manifest that becomes known, public or private. */
    public long manifestsLearned() {
        return manifests.learned() + privateRecords.learned();
    }

    public PrefixTree tree(Tree tree) {
        return switch (tree) {
            case MANIFESTS -> manifests.tree();
            case RECEIPTS -> receipts.tree();
        };
    }

    /** Whether a record is here whose id begins so, in the tree or beside it. */
    public boolean knows(Tree tree, long start) {
        return switch (tree) {
            case MANIFESTS -> manifests.contains(start);
            case RECEIPTS -> receipts.contains(start);
        };
    }

    /** Grows with each change of a tree; costs no hash. */
    public long changes() {
        return running.changes() + manifests.tree().changes() + receipts.tree().changes();
    }

    public RootsFrame roots(long cycle) {
        return new RootsFrame(
                cycle, running.root(), manifests.tree().root(), receipts.tree().root());
    }

    public ManifestTable manifests() {
        return manifests;
    }

    public CapsuleInfo info(StoredManifest stored, long cycle, long readableBytes) {
        Bytes32 id = stored.manifest().capsuleId();
        Set<NodeId> offers = new LinkedHashSet<>();
        if (serves(id)) {
            offers.add(self);
        }
        offering(id, cycle).stream().filter(holder -> !holder.equals(self)).forEach(offers::add);
        return new CapsuleInfo(
                stored.manifest(),
                holds(id),
                proofs.isUnchecked(stored.manifest()) ? 0 : readableBytes,
                List.copyOf(offers),
                stored.storedAtMillis(),
                marks.isPinned(id),
                owners(id),
                serves(id),
                proofs.of(stored.manifest()),
                isWithdrawn(stored.manifest()));
    }

    /** Returns whether other nodes must not learn that this node deals with the capsule. */
    public boolean isHidden(Bytes32 capsuleId) {
        StoredManifest known = manifest(capsuleId);
        return known == null || known.manifest().isPrivate() || marks.isUnlisted(capsuleId);
    }
}
