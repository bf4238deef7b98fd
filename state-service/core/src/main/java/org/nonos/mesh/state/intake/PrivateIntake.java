package org.nonos.mesh.state.intake;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.nonos.mesh.proof.attached.ProvedReceipt;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.capsule.AccessKey;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateEffect.Notify;
import org.nonos.mesh.state.api.StateEffect.Persist;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.catalogue.PrivateRecords;
import org.nonos.mesh.state.catalogue.RequiredProofs;
import org.nonos.mesh.state.catalogue.Tables.StoredManifest;
import org.nonos.mesh.state.intake.RecordIntake.Result;
import org.nonos.mesh.state.receipt.ReceiptChecker;
import org.nonos.mesh.state.receipt.ReceiptFacts;
import org.nonos.mesh.state.time.AnchorChain;
import org.nonos.mesh.state.time.TimeOfDay;

/** Verifies the records that a fetch brings, and keeps them {@linkplain PrivateRecords private} until this node offers the capsule. */
public final class PrivateIntake {

    private static final int MAX_ANNOUNCED = 4_096;

    private final Catalogue catalogue;
    private final PrivateRecords records;
    private final RecordIntake intake;
    private final AnchorChain cycles;
    private final ReceiptChecker checker;
    private final TimeOfDay time;
    private final Set<Offer> announcedOffers = Collections.newSetFromMap(new BoundedMap<>(MAX_ANNOUNCED));
    private long seenHoldChanges;

    private record Offer(Bytes32 capsuleId, NodeId holder) {}

    PrivateIntake(
            Catalogue catalogue, RecordIntake intake, AnchorChain cycles, ReceiptChecker checker, TimeOfDay time) {
        this.catalogue = catalogue;
        this.records = catalogue.privateRecords();
        this.intake = intake;
        this.cycles = cycles;
        this.checker = checker;
        this.time = time;
    }

    public void manifest(Manifest manifest, Effects<StateEffect> out) {
        if (catalogue.manifest(manifest.capsuleId()) == null) {
            List<Write> writes = new ArrayList<>();
            records.add(new StoredManifest(manifest, time.nowMillis()), writes);
            out.add(new Persist(writes));
            RecordIntake.event("capsule-learned", manifest)
                    .ifPresent(event -> out.add(event.with(Notify.Trace.HIDDEN)));
        }
    }

    /**
     * Takes the manifests with which a holder has answered to a key: first the capsule's, and then those of its patches and their bases.
     * A copy that is here keeps the key under which it came.
     */
    public void release(
            List<Manifest> manifests, AccessKey key, NodeId holder, boolean announced, Effects<StateEffect> out) {
        List<Write> writes = new ArrayList<>();
        for (Manifest manifest : manifests) {
            Bytes32 id = manifest.capsuleId();
            manifest(manifest, out);
            boolean keyless = catalogue.access().keys(id).isEmpty();
            // The lookup itself uses the first capsule. Any other that is in use is being fetched under its present
            // key.
            boolean isFree = !catalogue.holds(id)
                    && !catalogue.isOwn(manifest)
                    && (manifest.equals(manifests.getFirst()) || !catalogue.isInUse(id));
            if (keyless || isFree) {
                catalogue.access().bind(id, key, writes);
            }
            if (keyless && catalogue.holds(id)) {
                catalogue.hold(id, 0, writes);
            }
            catalogue.access().answered(id, holder);
            if (announced) {
                announcedOffers.add(new Offer(id, holder));
            }
        }
        catalogue.trimAccess(writes);
        out.add(new Persist(writes));
    }

    /** Returns whether this node would know of the offer without its unlisted lookups. */
    public boolean isKnownInPublic(Bytes32 capsuleId, NodeId holder) {
        Bytes32 name = catalogue.offeredName(capsuleId);
        return announcedOffers.contains(new Offer(capsuleId, holder))
                || announcedOffers.contains(new Offer(name, holder))
                || catalogue.holders().offering(name, cycles.current()).contains(holder);
    }

    /** An offer of another capsule is left: fetching from it would link two fetches. */
    public Result holder(Bytes32 capsuleId, byte[] encoded, boolean announced, Effects<StateEffect> out) {
        return switch (Holder.decode(encoded)) {
            case Decoded.Refused<Holder>(String code, String _) ->
                RecordIntake.refuse(code, RecordIntake.isFalse(code), out);
            case Decoded.Ok<Holder>(Holder offer) when !offer.capsuleId().equals(capsuleId) -> Result.LEFT;
            case Decoded.Ok<Holder>(Holder offer) -> {
                records.add(offer, cycles.current());
                if (announced) {
                    announcedOffers.add(new Offer(capsuleId, offer.holder()));
                }
                yield Result.NEW;
            }
        };
    }

    /** Keeps a receipt, expired or not, if it is a proof that this manifest lacks. */
    public Result proof(Manifest manifest, byte[] encoded, Effects<StateEffect> out) {
        if (ProvedReceipt.isOfThisKind(encoded)) {
            return intake.proofs().privately(manifest, List.of(encoded), out);
        }
        return switch (checker.check(encoded, cycles.current())) {
            case ReceiptChecker.Checked.Bad(String code, boolean misbehaviour) ->
                RecordIntake.refuse(code, misbehaviour, out);
            case ReceiptChecker.Checked.Good(ReceiptFacts receipt) -> {
                if (!RequiredProofs.counts(receipt, manifest)
                        || !catalogue.missingProofs(manifest).contains(receipt.kindNumber())) {
                    yield Result.LEFT;
                }
                List<Write> writes = new ArrayList<>();
                records.add(receipt, writes);
                out.add(new Persist(writes));
                yield Result.NEW;
            }
        };
    }

    /** Moves the records of capsules that this node now serves to the public tables, where its own readers find them. */
    public void publishServed(Effects<StateEffect> out) {
        if (seenHoldChanges != catalogue.holdChanges()) {
            seenHoldChanges = catalogue.holdChanges();
            records.capsules().stream()
                    .filter(id -> !catalogue.isPrivate(id) && catalogue.serves(id))
                    .forEach(id -> publish(id, out));
        }
    }

    private void publish(Bytes32 capsuleId, Effects<StateEffect> out) {
        List<Write> writes = new ArrayList<>();
        StoredManifest stored = records.manifest(capsuleId);
        if (stored != null) {
            catalogue.add(stored, cycles.current(), writes);
        }
        records.proofs(capsuleId).forEach(proof -> intake.receipt(proof, out));
        records.remove(capsuleId, writes);
        out.add(new Persist(writes));
    }
}
