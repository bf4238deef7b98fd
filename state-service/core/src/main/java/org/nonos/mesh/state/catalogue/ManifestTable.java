package org.nonos.mesh.state.catalogue;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.WithdrawalName;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.catalogue.Tables.StoredManifest;
import org.nonos.mesh.state.tree.PrefixTree;

/**
 * The manifests that this node knows, and the tree over those that all nodes keep. When the tree is full, the publisher with most
 * manifests loses its oldest. What this node needs for itself may be here without being in the tree, so that nodes which hold the same
 * have the same root whatever each of them needs. The manifests lie in the store, and are read when they are needed.
 */
public final class ManifestTable {

    /** A transfer asks for its manifest with every shard. */
    private static final int MAX_CACHED = 1_024;

    /**
     * @param reviewCycle is the last offer's end as of the last review. Later offers do not touch the row.
     * @param listedAtMillis orders the lists, as {@link CapsuleIndex#listedAtMillis} says
     */
    private record Row(long reviewCycle, long listedAtMillis, StoredManifest stored) {}

    private final int maxShared;
    private final RowTables rows;
    private final Map<Bytes32, Row> cache = new BoundedMap<>(MAX_CACHED);
    private final PrefixTree tree;
    private final FairShare shared;
    private final KeyTable unshared;
    private final KeyTable withdrawals;
    private final PatchTable patches;
    private final CapsuleIndex index;
    private Bytes32 lastUnshared = Bytes32.ZERO;
    private long learned;

    ManifestTable(int maxShared, ProofCycles cycles, RowTables rows) {
        this.maxShared = maxShared;
        this.rows = rows;
        this.tree = new PrefixTree("manifests", new StoredPages(rows, CatalogueTables.MANIFEST_TREE));
        this.shared = new FairShare(rows, CatalogueTables.SHARED);
        this.unshared = new KeyTable(rows, CatalogueTables.UNSHARED);
        this.withdrawals = new KeyTable(rows, CatalogueTables.WITHDRAWALS);
        this.patches = new PatchTable(rows, this::get);
        this.index = new CapsuleIndex(rows, cycles);
    }

    /** Stores a new manifest. Either {@link #share} or {@link #keepUnshared} must follow. */
    void put(StoredManifest stored, long lastOffered) {
        Manifest manifest = stored.manifest();
        Row row = new Row(lastOffered, index.listedAtMillis(stored), stored);
        write(row);
        index.add(manifest, row.listedAtMillis());
        patches.add(manifest);
        withdrawalKey(manifest).ifPresent(withdrawals::add);
        learned++;
    }

    private void write(Row row) {
        Manifest manifest = row.stored().manifest();
        rows.put(
                CatalogueTables.MANIFESTS,
                manifest.capsuleId().toArray(),
                new ByteWriter()
                        .i64(row.reviewCycle())
                        .i64(row.listedAtMillis())
                        .i64(row.stored().storedAtMillis())
                        .bytes(manifest.encode())
                        .toArray());
        cache.put(manifest.capsuleId(), row);
    }

    private static Optional<Row> decode(byte[] value) {
        return Manifest.reread(Arrays.copyOfRange(value, 3 * Long.BYTES, value.length))
                .asOptional()
                .map(manifest -> new Row(
                        RecordKey.longAt(value, 0),
                        RecordKey.longAt(value, Long.BYTES),
                        new StoredManifest(manifest, RecordKey.longAt(value, 2 * Long.BYTES))));
    }

    private Optional<Row> row(Bytes32 capsuleId) {
        if (unshared.size() == 0 && !tree.hasStart(capsuleId.start()) && !cache.containsKey(capsuleId)) {
            return Optional.empty();
        }
        return Optional.ofNullable(cache.computeIfAbsent(
                capsuleId,
                id -> rows.get(CatalogueTables.MANIFESTS, id.toArray())
                        .flatMap(ManifestTable::decode)
                        .orElse(null)));
    }

    /** Forgets the manifest altogether. */
    void remove(Manifest manifest) {
        Bytes32 id = manifest.capsuleId();
        row(id).ifPresent(row -> index.remove(manifest, row.listedAtMillis()));
        leaveTree(RecordKey.of(manifest));
        unshared.remove(id.toArray());
        patches.remove(manifest);
        withdrawalKey(manifest).ifPresent(withdrawals::remove);
        rows.delete(CatalogueTables.MANIFESTS, id.toArray());
        cache.remove(id);
    }

    private static Optional<byte[]> withdrawalKey(Manifest manifest) {
        return WithdrawalName.of(manifest.description())
                .map(name -> new ByteWriter()
                        .bytes32(name.publisher().key())
                        .bytes32(name.target())
                        .bytes32(manifest.capsuleId())
                        .toArray());
    }

    /** Puts a known manifest into the tree, which may then be {@linkplain #isOverfull overfull}. */
    void share(Manifest manifest, long lastOffered) {
        shared.add(RecordKey.of(manifest));
        tree.put(manifest.capsuleId(), Bytes32.ZERO);
        unshared.remove(manifest.capsuleId().toArray());
        review(manifest.capsuleId(), lastOffered);
    }

    /** Notes the cycle in which the last known offer of a manifest in the tree ends. */
    void review(Bytes32 capsuleId, long lastOffered) {
        row(capsuleId).ifPresent(row -> {
            if (row.reviewCycle() != lastOffered) {
                rows.delete(CatalogueTables.BY_REVIEW, RecordKey.numbered(row.reviewCycle(), capsuleId));
                write(new Row(lastOffered, row.listedAtMillis(), row.stored()));
            }
            rows.put(CatalogueTables.BY_REVIEW, RecordKey.numbered(lastOffered, capsuleId));
        });
    }

    /**
     * Takes manifests off the list of reviews whose last offer ended before this cycle, as far as their last review showed. The caller must
     * {@link #review} or {@link #unshare} each.
     */
    List<Bytes32> takeReviews(long beforeCycle, int max) {
        List<byte[]> due = rows.all(CatalogueTables.BY_REVIEW)
                .map(Write::key)
                .takeWhile(key -> RecordKey.longAt(key, 0) < beforeCycle)
                .limit(max)
                .toList();
        due.forEach(key -> rows.delete(CatalogueTables.BY_REVIEW, key));
        return due.stream().map(RecordKey::lastId).toList();
    }

    boolean isOverfull() {
        return shared.size() > maxShared;
    }

    /** Takes the next manifest out of the tree, and leaves it known. */
    Optional<Manifest> evict() {
        return shared.next().flatMap(key -> {
            Optional<Manifest> manifest = manifest(key.id());
            leaveTree(key);
            manifest.ifPresent(this::keepUnshared);
            return manifest;
        });
    }

    /** Leaves the manifest known. Returns false if it was not in the tree. */
    boolean unshare(Manifest manifest) {
        keepUnshared(manifest);
        return leaveTree(RecordKey.of(manifest));
    }

    void keepUnshared(Manifest manifest) {
        unshared.add(manifest.capsuleId().toArray());
    }

    private boolean leaveTree(RecordKey key) {
        if (shared.remove(key)) {
            row(key.id())
                    .ifPresent(row ->
                            rows.delete(CatalogueTables.BY_REVIEW, RecordKey.numbered(row.reviewCycle(), key.id())));
        }
        return tree.remove(key.id());
    }

    /** No stranger's manifest evicts one of an established publisher. */
    void setEstablished(NodeId publisher, boolean established) {
        shared.setEstablished(publisher.key(), established);
    }

    void forgetUnconfirmedPublishers() {
        shared.forgetUnconfirmed();
    }

    boolean isShared(Bytes32 capsuleId) {
        return tree.contains(capsuleId);
    }

    /** Returns how many of the publisher's manifests are in the tree. */
    int countOf(NodeId publisher) {
        return shared.sizeOf(publisher.key());
    }

    /** Returns whether a further manifest would evict another. */
    public boolean isFull() {
        return shared.size() >= maxShared;
    }

    public @Nullable StoredManifest get(Bytes32 capsuleId) {
        return row(capsuleId).map(Row::stored).orElse(null);
    }

    Optional<Manifest> manifest(Bytes32 capsuleId) {
        return row(capsuleId).map(row -> row.stored().manifest());
    }

    public boolean contains(Bytes32 capsuleId) {
        return row(capsuleId).isPresent();
    }

    /** Returns whether some capsule's id begins with these bytes. */
    boolean contains(long start) {
        return tree.hasStart(start)
                || unshared.under(new ByteWriter(Long.BYTES).i64(start).toArray())
                        .findAny()
                        .isPresent();
    }

    /** Returns the manifests that follow this capsule, in the order of their ids. */
    Stream<StoredManifest> after(Optional<Bytes32> capsuleId) {
        return rows.after(
                        CatalogueTables.MANIFESTS,
                        capsuleId.map(Bytes32::toArray).orElseGet(() -> new byte[0]))
                .flatMap(row -> decode(Objects.requireNonNull(row.value())).stream())
                .map(Row::stored);
    }

    /** Returns the first manifest after this place, in the circle of capsule ids. */
    public Optional<Manifest> next(Bytes32 place) {
        return after(Optional.of(place))
                .findFirst()
                .or(() -> after(Optional.empty()).findFirst())
                .map(StoredManifest::manifest);
    }

    /** Returns some of the manifests that only this node keeps. Successive calls take turns through all of them. */
    List<Manifest> someUnshared(int max) {
        List<Bytes32> ids = unshared.idsAround(lastUnshared, max);
        if (!ids.isEmpty()) {
            lastUnshared = ids.getLast();
        }
        return ids.stream().flatMap(id -> manifest(id).stream()).toList();
    }

    boolean hasWithdrawal(NodeId publisher, Bytes32 capsuleId) {
        return withdrawals.size() > 0
                && withdrawals
                        .under(new ByteWriter()
                                .bytes32(publisher.key())
                                .bytes32(capsuleId)
                                .toArray())
                        .findAny()
                        .isPresent();
    }

    PatchTable patches() {
        return patches;
    }

    CapsuleIndex index() {
        return index;
    }

    PrefixTree tree() {
        return tree;
    }

    public int size() {
        return tree.size() + unshared.size();
    }

    /** Grows with each manifest that becomes known. */
    long learned() {
        return learned;
    }
}
