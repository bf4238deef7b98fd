package org.nonos.mesh.state.fetch;

import java.util.Optional;
import org.nonos.mesh.proof.attached.ProvedReceipt;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.PatchName;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.catalogue.Tables;

/**
 * Decides which patches a fetch may use. Their holders learn which base the fetch has, so a public fetch may build on any listed
 * copy, but an unlisted fetch only on the version that its follow has named.
 */
record PatchChoice(Manifest target, FetchOptions options, Transfer.Parts parts) {

    /** A label's signal can overtake the gossip that brings its patches, however long the node has known the target. */
    private static final long MANIFEST_WAIT_MILLIS = 5_000;

    /** Returns whether the fetch has a reason to look at patches at all. */
    boolean isOpen() {
        return !PatchName.isPatch(target)
                && (parts.catalogue().patches().leadingTo(target).findAny().isPresent() || expectsManifests(0));
    }

    /**
     * Returns whether the manifests of a follow's patches may still be on their way. A node that was away and had to look the target up
     * waits for gossip to catch up. A small capsule is not worth any wait, and the patches of a private one have come with its manifest.
     */
    boolean expectsManifests(long waitedMillis) {
        Tables.StoredManifest known = parts.catalogue().manifests().get(target.capsuleId());
        return !target.isPrivate()
                && target.description().length() > SwarmFetch.MAX_SMALL_BYTES
                && options.base().filter(this::isBase).isPresent()
                && (known == null
                        || Math.min(waitedMillis, parts.time().nowMillis() - known.storedAtMillis())
                                < MANIFEST_WAIT_MILLIS);
    }

    /** Returns the cheapest chain, if it takes fewer answers than this. */
    Optional<PatchChain> below(long answers) {
        // Without a patch for it, a previous version usually saves more by reuse than compression does.
        boolean needsBase =
                isListed() && Reuse.previousVersion(target, parts.catalogue()).isPresent();
        return PatchChain.cheapest(
                        target,
                        parts.catalogue(),
                        this::isBase,
                        patch -> isAvailable(patch) && (!needsBase || hasBase(patch)))
                .filter(chain -> chain.answers() < answers);
    }

    /** Returns the compressed target, for a fetch whose base has proved useless. A public fetch reuses the sound chunks instead. */
    Optional<PatchChain> withoutBase(long answers) {
        return PatchChain.cheapest(
                        target,
                        parts.catalogue(),
                        _ -> false,
                        patch -> !isListed() && isAvailable(patch) && !hasBase(patch))
                .filter(chain -> chain.answers() < answers);
    }

    boolean isListed() {
        return !parts.catalogue().marks().isUnlisted(target.capsuleId());
    }

    private static boolean hasBase(Manifest patch) {
        return PatchName.of(patch.description()).flatMap(PatchName::base).isPresent();
    }

    private boolean isBase(Bytes32 capsuleId) {
        return isListed()
                ? parts.catalogue().isListed(capsuleId)
                : options.base().equals(Optional.of(capsuleId))
                        && parts.catalogue().holds(capsuleId);
    }

    /** A patch needs no attached proof, and one that demands a proof could keep its fetch waiting. */
    private boolean isAvailable(Manifest patch) {
        Catalogue catalogue = parts.catalogue();
        Bytes32 id = patch.capsuleId();
        boolean withdrawn = catalogue
                .holders()
                .latest(id, patch.description().publisher())
                .filter(Holder::isWithdrawal)
                .isPresent();
        return !catalogue.isDenied(id)
                && !ProvedReceipt.isRequiredBy(patch)
                && !catalogue.isOwn(patch)
                && (!withdrawn
                        || !catalogue
                                .holders()
                                .offering(id, parts.cycles().current())
                                .isEmpty());
    }
}
