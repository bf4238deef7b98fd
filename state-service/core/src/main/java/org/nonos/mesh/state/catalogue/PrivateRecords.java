package org.nonos.mesh.state.catalogue;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.Limits;
import org.nonos.mesh.state.catalogue.Tables.StoredManifest;
import org.nonos.mesh.state.receipt.ReceiptFacts;

/**
 * The records that this node has only because it reads: what lookups and holders sent, and what copies that it does not offer
 * still need after other nodes have dropped it. A holder can make a record for one reader alone and then ask every node for it,
 * so nothing here enters a tree or an answer to another node.
 *
 * <p>The records of private capsules stay here for good. This node shows them only to a node that has a key, and only while it serves the capsule.
 */
public final class PrivateRecords {

    /** Manifests of capsules that are neither held nor in use; they let a failed fetch resume. */
    static final int MAX_UNUSED = 1_024;

    /** These holder records lie in memory. A sixteenth of this number is the limit on their capsules. */
    private static final int MAX_HOLDERS = 16_384;

    private final TreeMap<Bytes32, StoredManifest> manifests = new TreeMap<>();

    /** Capsule id → kind → receipt; only of known manifests that require the kind. */
    private final Map<Bytes32, Map<Integer, ReceiptFacts>> proofs = new HashMap<>();

    /** Not stored: a fetch that lacks holders looks them up again. */
    private final HolderTable holders;

    private final PatchTable patches;
    private long learned;

    PrivateRecords(Limits limits, long cyclesPerDay, EstablishedNodes established, PatchTable patches) {
        this.patches = patches;
        this.holders = new HolderTable(
                Math.min(MAX_HOLDERS, limits.maxHolders()),
                limits.maxHoldersPerCapsule(),
                cyclesPerDay,
                established,
                new MemoryTables(),
                _ -> {});
    }

    public void add(StoredManifest stored, List<Write> writes) {
        if (manifests.putIfAbsent(stored.manifest().capsuleId(), stored) == null) {
            learned++;
            if (stored.manifest().isPrivate()) {
                patches.add(stored.manifest());
            }
            writes.add(Tables.privateManifest(stored));
        }
    }

    public void add(ReceiptFacts proof, List<Write> writes) {
        if (proofs.computeIfAbsent(proof.capsuleId(), _ -> new TreeMap<>()).putIfAbsent(proof.kindNumber(), proof)
                == null) {
            writes.add(Write.put(Tables.PRIVATE_RECEIPT, proof.id().toArray(), proof.encoded()));
        }
    }

    public void add(Holder offer, long cycle) {
        holders.add(offer, false, cycle);
    }

    void removeManifest(Bytes32 capsuleId, List<Write> writes) {
        StoredManifest removed = manifests.remove(capsuleId);
        if (removed != null) {
            if (removed.manifest().isPrivate()) {
                patches.remove(removed.manifest());
            }
            writes.add(Write.delete(Tables.PRIVATE_MANIFEST, capsuleId.toArray()));
        }
    }

    public void remove(Bytes32 capsuleId, List<Write> writes) {
        removeManifest(capsuleId, writes);
        proofs(capsuleId)
                .forEach(proof -> writes.add(
                        Write.delete(Tables.PRIVATE_RECEIPT, proof.id().toArray())));
        proofs.remove(capsuleId);
    }

    /** Of the manifests that are not needed, those that have expired and the oldest beyond {@link #MAX_UNUSED}. */
    List<Bytes32> evictable(Predicate<Bytes32> needed, long oldestCycle) {
        if (manifests.isEmpty()) {
            return List.of();
        }
        List<Manifest> newestFirst = manifests.values().stream()
                .filter(stored -> !needed.test(stored.manifest().capsuleId()))
                .sorted(Comparator.comparingLong(StoredManifest::storedAtMillis).reversed())
                .map(StoredManifest::manifest)
                .toList();
        return IntStream.range(0, newestFirst.size())
                .filter(at -> at >= MAX_UNUSED || lastOffered(newestFirst.get(at)) < oldestCycle)
                .mapToObj(at -> newestFirst.get(at).capsuleId())
                .toList();
    }

    private long lastOffered(Manifest manifest) {
        return Math.max(manifest.description().publishedCycle(), holders.offeredUntil(manifest.capsuleId()));
    }

    public @Nullable StoredManifest manifest(Bytes32 capsuleId) {
        return manifests.get(capsuleId);
    }

    Collection<StoredManifest> manifests() {
        return manifests.values();
    }

    public List<ReceiptFacts> proofs(Bytes32 capsuleId) {
        return List.copyOf(proofs.getOrDefault(capsuleId, Map.of()).values());
    }

    public Optional<ReceiptFacts> proof(Bytes32 receiptId) {
        return proofs.values().stream()
                .flatMap(kinds -> kinds.values().stream())
                .filter(it -> it.id().equals(receiptId))
                .findFirst();
    }

    boolean hasProof(Bytes32 capsuleId, int kind) {
        return proofs.getOrDefault(capsuleId, Map.of()).containsKey(kind);
    }

    HolderTable holders() {
        return holders;
    }

    /** Those with a manifest or a proof here. */
    public List<Bytes32> capsules() {
        return Stream.concat(manifests.keySet().stream(), proofs.keySet().stream())
                .distinct()
                .toList();
    }

    int manifestCount() {
        return manifests.size();
    }

    /** Grows with each manifest that is added. */
    long learned() {
        return learned;
    }
}
