package org.nonos.mesh.state.catalogue;

import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.proof.attached.ProvedReceipt;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.KnownProof;
import org.nonos.mesh.state.api.KnownProof.Binding;
import org.nonos.mesh.state.api.StateEffect;

/**
 * The verified proofs that publishers have attached. They stay in the store for as long as their manifests, and enter no tree, because
 * nodes of release 0.3.0 cannot keep them.
 *
 * <p>A capsule has at most one public proof, which anybody may ask for, and one private proof, which this node has because it reads.
 * The node keeps using the first that it got. A publisher who signs a second proof therefore cannot swap it in after the content was
 * compared with the first.
 */
public final class ProofTable {

    /** A fetch asks about its proof for every shard. */
    private static final int MAX_CACHED = 128;

    private static final int MAX_ASKED_FOR = 1_024;

    /** A stored row begins with the index of its binding in this list. */
    private static final List<Binding> STORED = List.of(Binding.UNCHECKED, Binding.MATCHES, Binding.DIFFERS);

    private final WriteBuffer rows;
    private final Map<Bytes32, Optional<KnownProof>> cache = new BoundedMap<>(MAX_CACHED);
    private final Set<Bytes32> hashing = new HashSet<>();
    private final ManifestTable manifests;
    private final EstablishedNodes established;
    private final KeyTable allLacking;

    /** Holds those of {@link #allLacking} that are being asked for. */
    private final Map<Bytes32, Manifest> lacking = new LinkedHashMap<>();

    private Bytes32 lastLacking = Bytes32.ZERO;
    private final UnboundPublishers unboundPublishers = new UnboundPublishers();

    ProofTable(WriteBuffer rows, ManifestTable manifests, EstablishedNodes established) {
        this.rows = rows;
        this.manifests = manifests;
        this.established = established;
        this.allLacking = new KeyTable(rows, CatalogueTables.LACKING_PROOF);
    }

    public UnboundPublishers unboundPublishers() {
        return unboundPublishers;
    }

    /** Returns the proof that this node uses, which may be private. */
    public Optional<KnownProof> of(Manifest manifest) {
        if (!ProvedReceipt.isRequiredBy(manifest)) {
            return Optional.empty();
        }
        return cache.computeIfAbsent(
                manifest.capsuleId(),
                id -> rows.get(Tables.PRIVATE_PROOF, id.toArray())
                        .flatMap(ProofTable::readPrivate)
                        .or(() -> publicProof(id).flatMap(row -> read(row, initialBinding(manifest)))));
    }

    /** Returns whether the capsule needs a proof that is not known to be about its bytes. Then none of them may leave this layer. */
    public boolean isUnchecked(Manifest manifest) {
        return ProvedReceipt.isRequiredBy(manifest) && !has(manifest, Binding.MATCHES);
    }

    /** Returns whether the capsule's proof is here, with this binding. */
    public boolean has(Manifest manifest, Binding binding) {
        return of(manifest).filter(proof -> proof.binding() == binding).isPresent();
    }

    /** Returns whether content that is wholly on the disk may be held. If that is not known yet, the content is hashed first. */
    public boolean admit(Manifest manifest, Effects<StateEffect> out) {
        if (has(manifest, Binding.UNCHECKED) && hashing.add(manifest.capsuleId())) {
            out.add(new StateEffect.HashContent(manifest));
        }
        return !isUnchecked(manifest);
    }

    /** Records how the SHA-256 of the content compares with the proof. The hash is empty if the content could not be read. */
    public void compare(Manifest manifest, Optional<Bytes32> contentHash) {
        hashing.remove(manifest.capsuleId());
        contentHash.ifPresent(hash -> of(manifest)
                .map(KnownProof::receipt)
                .ifPresent(receipt -> putPrivate(
                        manifest,
                        new KnownProof(
                                receipt, receipt.contentHash().equals(hash) ? Binding.MATCHES : Binding.DIFFERS))));
    }

    /** Keeps the first proof of a manifest in the public table, and returns whether this is that proof. */
    public boolean addPublic(Manifest manifest, ProvedReceipt receipt) {
        boolean wanted = established.hasRoomFor(manifest.description().publisher())
                && allLacking.remove(manifest.capsuleId().toArray());
        if (wanted) {
            lacking.remove(manifest.capsuleId());
            write(Tables.PROOF, manifest.capsuleId(), receipt.encode());
        }
        return wanted;
    }

    /** Keeps the proof for this node alone, unless it has one already. */
    public void addPrivate(Manifest manifest, ProvedReceipt receipt) {
        if (of(manifest).isEmpty()) {
            putPrivate(manifest, new KnownProof(receipt, initialBinding(manifest)));
        }
    }

    /** Returns whether a public manifest has no public proof. */
    public boolean lacks(Bytes32 capsuleId) {
        return allLacking.contains(capsuleId.toArray());
    }

    /** Lets {@link #lacking} show the next capsules, if it does not show all of them. */
    void rotateLacking() {
        if (lacking.size() < allLacking.size()) {
            lacking.clear();
            for (Bytes32 id : allLacking.idsAround(lastLacking, MAX_ASKED_FOR)) {
                manifests.manifest(id).ifPresent(manifest -> lacking.put(id, manifest));
                lastLacking = id;
            }
        }
    }

    /** Returns a live view of at most {@value #MAX_ASKED_FOR} public manifests without a public proof. Private reads have no effect on it. */
    public Map<Bytes32, Manifest> lacking() {
        return Collections.unmodifiableMap(lacking);
    }

    Optional<byte[]> publicProof(Bytes32 capsuleId) {
        return rows.get(Tables.PROOF, capsuleId.toArray());
    }

    void learned(Manifest manifest) {
        if (ProvedReceipt.isRequiredBy(manifest)
                && publicProof(manifest.capsuleId()).isEmpty()) {
            allLacking.add(manifest.capsuleId().toArray());
            if (lacking.size() < MAX_ASKED_FOR) {
                lacking.put(manifest.capsuleId(), manifest);
            }
        }
    }

    /** Deletes the public proof of a manifest that leaves the public table. */
    void forgetPublic(Manifest manifest, boolean keptPrivately) {
        if (keptPrivately) {
            of(manifest).ifPresent(proof -> putPrivate(manifest, proof));
        }
        lacking.remove(manifest.capsuleId());
        allLacking.remove(manifest.capsuleId().toArray());
        delete(Tables.PROOF, manifest);
    }

    void forgetPrivate(Manifest manifest) {
        delete(Tables.PRIVATE_PROOF, manifest);
    }

    private void delete(String table, Manifest manifest) {
        if (ProvedReceipt.isRequiredBy(manifest)) {
            write(table, manifest.capsuleId(), null);
        }
    }

    private void putPrivate(Manifest manifest, KnownProof proof) {
        write(
                Tables.PRIVATE_PROOF,
                manifest.capsuleId(),
                new ByteWriter()
                        .u8(STORED.indexOf(proof.binding()))
                        .bytes(proof.receipt().encode())
                        .toArray());
    }

    private void write(String table, Bytes32 capsuleId, byte @Nullable [] value) {
        rows.write(new Write(table, capsuleId.toArray(), value));
        cache.remove(capsuleId);
    }

    private static Binding initialBinding(Manifest manifest) {
        return ProvedReceipt.isBoundByManifest(manifest) ? Binding.MATCHES : Binding.UNCHECKED;
    }

    private static Optional<KnownProof> readPrivate(byte[] row) {
        return row.length > 0 && row[0] >= 0 && row[0] < STORED.size()
                ? read(Arrays.copyOfRange(row, 1, row.length), STORED.get(row[0]))
                : Optional.empty();
    }

    private static Optional<KnownProof> read(byte[] receipt, Binding binding) {
        return ProvedReceipt.decode(receipt).asOptional().map(proof -> new KnownProof(proof, binding));
    }
}
