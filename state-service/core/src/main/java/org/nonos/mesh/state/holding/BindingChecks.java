package org.nonos.mesh.state.holding;

import java.util.Optional;
import java.util.function.Predicate;
import org.nonos.mesh.proof.attached.ProvedReceipt;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.KnownProof.Binding;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.catalogue.Tables;
import org.nonos.mesh.state.fetch.Transfers;

/** Keeps a capsule's bytes from every local reader until they are known to be the bytes that its attached proof is about. */
public record BindingChecks(Catalogue catalogue, Transfers transfers, Retention retention) {

    static final String DIFFERS =
            "The capsule's proof is about other bytes, so this node does not keep the capsule. Its publisher must publish it again with the right proof.";

    private static final String NO_RANGES =
            "The capsule's proof can be checked only against all of its bytes. Fetch the whole capsule first.";

    private static final String UNREADABLE =
            "The stored capsule could not be read to check its proof. Check the disk, and fetch it again.";

    /** Refuses a range of an unchecked capsule, and a second fetch of one that has failed the check. Returns whether it refused. */
    public boolean intercepts(StateInput input, Effects<StateEffect> out) {
        return switch (input) {
            case StateInput.OpenRange range ->
                refuses(range.capsuleId(), this::needsAllBytes, range.ask(), NO_RANGES, out);
            case StateInput.Fetch fetch -> refuses(fetch.capsuleId(), this::differs, fetch.ask(), DIFFERS, out);
            default -> false;
        };
    }

    /** Ends the fetch unless its content matches the proof. A fetch whose content matches completes with the next tick. */
    public void hashed(StateInput.ContentHashed hashed, long nowMillis, Effects<StateEffect> out) {
        Manifest manifest = hashed.manifest();
        Bytes32 id = manifest.capsuleId();
        catalogue.proofs().compare(manifest, hashed.contentHash());
        if (differs(manifest)) {
            if (transfers.isFetching(id) && !catalogue.marks().isUnlisted(id)) {
                out.add(new StateEffect.Persist(catalogue
                        .proofs()
                        .unboundPublishers()
                        .add(manifest.description().publisher())));
            }
            transfers.abort(id, DIFFERS, nowMillis, out);
            retention.delete(id, "capsule-removed", out);
            out.add(new StateEffect.Counted(StateEffect.Happening.PROOF_UNBOUND, 1));
            out.add(new StateEffect.Observe(
                    manifest.description().publisher(), StateEffect.Behaviour.FALSE_CONTENT, "proof-unbound"));
        } else if (hashed.contentHash().isEmpty()) {
            transfers.abort(id, UNREADABLE, nowMillis, out);
        }
    }

    /** Returns the effect that keeps the proof beside the content too, where the manifest is kept there. */
    public Optional<StateEffect> besideContent(StateEffect effect) {
        return effect instanceof StateEffect.KeepManifest(Manifest manifest)
                ? catalogue
                        .proofs()
                        .of(manifest)
                        .map(proof -> new StateEffect.KeepProof(manifest.capsuleId(), proof.receipt()))
                : Optional.empty();
    }

    /** A read of a small capsule gets the proof before any shard, and that already checks the binding. */
    private boolean needsAllBytes(Manifest manifest) {
        return catalogue.proofs().isUnchecked(manifest) && !ProvedReceipt.isBoundByManifest(manifest);
    }

    private boolean differs(Manifest manifest) {
        return catalogue.proofs().has(manifest, Binding.DIFFERS);
    }

    private <A> boolean refuses(
            Bytes32 id, Predicate<Manifest> refused, Ask<Reply<A>> ask, String sentence, Effects<StateEffect> out) {
        Tables.StoredManifest known = catalogue.manifest(id);
        if (known == null || !refused.test(known.manifest())) {
            return false;
        }
        out.add(new StateEffect.Answer<>(ask, Reply.refused(Reply.Why.INVALID_CAPSULE, sentence)));
        return true;
    }
}
