package org.nonos.mesh.state.holding;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.Owners;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateEffect.Persist;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.catalogue.BaseOwner;
import org.nonos.mesh.state.catalogue.CapsuleMarks;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.catalogue.ClaimTable;
import org.nonos.mesh.state.catalogue.ClaimTable.Claim;
import org.nonos.mesh.state.catalogue.Tables.StoredManifest;
import org.nonos.mesh.state.fetch.Transfers;

/**
 * Decides who owns each copy. Follows and labels own a copy by claiming it. Apart from them, the copy has a {@link BaseOwner}, which
 * the fetches set and which outlasts every claim. {@link Retention} deletes copies according to their owners.
 */
final class Ownership {

    private final Catalogue catalogue;
    private final CapsuleMarks marks;
    private final ClaimTable claims;
    private final Transfers transfers;

    Ownership(Catalogue catalogue, Transfers transfers) {
        this.transfers = transfers;
        this.catalogue = catalogue;
        this.marks = catalogue.marks();
        this.claims = catalogue.claims();
    }

    /** Sets the base owner before a fetch begins. A listed fetch lists the copy, but an unlisted one hides no copy that is here. */
    void fetching(StateInput.Fetch fetch, boolean isRunning, Effects<StateEffect> out) {
        Bytes32 id = fetch.capsuleId();
        StoredManifest known = catalogue.manifest(id);
        if (known == null) {
            return;
        }
        boolean wasUnlisted = marks.isUnlisted(id);
        boolean present = catalogue.holds(id) || isRunning;
        boolean cached = marks.baseOwner(id) == BaseOwner.CACHE
                && catalogue.cache().storedBytes(id).orElse(1) > 0;
        BaseOwner before = present || cached ? marks.baseOwner(id) : BaseOwner.NOBODY;
        BaseOwner baseOwner = baseOwnerAfter(fetch, before);
        out.add(new Persist(catalogue.keep(id, baseOwner, !fetch.unlisted() || (present && !wasUnlisted))));
        if (baseOwner == BaseOwner.CACHE && !present && !cached) {
            out.add(new Persist(List.of(catalogue.cache().stored(id, 0))));
        }
        if (wasUnlisted && catalogue.isListed(id)) {
            // Without it, the copy would be unlisted again after a loss of the records.
            out.add(new StateEffect.KeepManifest(known.manifest()));
        }
    }

    private BaseOwner baseOwnerAfter(StateInput.Fetch fetch, BaseOwner before) {
        if (!fetch.unlisted()) {
            return fetch.forFollow() ? before : BaseOwner.OPERATOR;
        }
        return before == BaseOwner.NOBODY && !claims.isFollowed(fetch.capsuleId()) ? BaseOwner.CACHE : before;
    }

    Reply<String> claim(StateInput.Claim input, Effects<StateEffect> out) {
        Claim claim = new Claim(input.owner(), input.needed(), input.spare(), input.listed());
        if (!ClaimTable.isOwnerName(claim.owner())) {
            return Reply.refused(
                    Reply.Why.INVALID,
                    "An owner's name must begin with follow:, label: or file:, and have at most "
                            + ClaimTable.MAX_OWNER_BYTES + " printable bytes.");
        }
        if (claim.capsules().size() > ClaimTable.MAX_CAPSULES_PER_OWNER) {
            return Reply.refused(
                    Reply.Why.TOO_MANY,
                    "A follow or a label can keep at most " + ClaimTable.MAX_CAPSULES_PER_OWNER + " capsules.");
        }
        if (!claim.isEmpty() && !claims.hasRoomFor(claim.owner())) {
            return Reply.refused(
                    Reply.Why.TOO_MANY,
                    "This node keeps copies for at most " + ClaimTable.MAX_FOLLOWS + " follows and "
                            + ClaimTable.MAX_LABELS + " labels. End a follow, or remove a label.");
        }
        Claim before = claims.of(claim.owner());
        out.add(new Persist(claims.replace(claim)));
        before.capsules().stream()
                .sorted()
                .filter(id -> losesListing(id, before))
                .forEach(id -> unlistUnlessOperators(id, out));
        return Reply.given(claim.owner());
    }

    /** A pin makes the operator an owner for as long as it lasts, and changes no claim. */
    void pin(Bytes32 id, boolean pinned, Effects<StateEffect> out) {
        out.add(new Persist(marks.pin(id, pinned)));
        if (!claims.isClaimed(id)) {
            unlistUnlessOperators(id, out);
        }
    }

    private void unlistUnlessOperators(Bytes32 id, Effects<StateEffect> out) {
        if (catalogue.baseOwner(id) != BaseOwner.OPERATOR) {
            out.add(new Persist(catalogue.keep(id, marks.baseOwner(id), false)));
        }
    }

    /** An offer that only a hidden follow or the cache kept alive would show that the node has other uses for the capsule. */
    private boolean losesListing(Bytes32 id, Claim ended) {
        return !claims.isClaimed(id) || (ended.listed() && claims.on(id).noneMatch(Claim::listed));
    }

    /** Returns whether the copy has lost its last owner. */
    boolean isOrphan(Bytes32 id) {
        return catalogue.baseOwner(id) == BaseOwner.NOBODY
                && !claims.isClaimed(id)
                && !catalogue.patches().isNeeded(id)
                && catalogue
                        .patchTarget(id)
                        .filter(target -> keepsPatch(target, id))
                        .isEmpty();
    }

    /** A listed patch is offered for as long as its target. Any other patch stays only so that the target's fetch can resume. */
    private boolean keepsPatch(Bytes32 target, Bytes32 patch) {
        if (catalogue.isListed(patch)) {
            return catalogue.isListed(target) || (transfers.isFetching(target) && !marks.isUnlisted(target));
        }
        return !catalogue.holds(target)
                && (transfers.isFetching(target) || transfers.latest(target).isPresent());
    }

    /** Returns whether the cache is the copy's only owner. */
    boolean isOnlyCached(Bytes32 id) {
        return catalogue.baseOwner(id) == BaseOwner.CACHE && !claims.isClaimed(id);
    }

    /** Returns why the operator may not remove the copy, and what she can do instead. */
    Optional<String> objection(Bytes32 id, boolean force) {
        return claims.needing(id)
                .filter(owner -> !force || Owners.isFollow(owner))
                .findFirst()
                .map(Ownership::objection)
                .or(() ->
                        marks.isPinned(id) ? Optional.of("The capsule is pinned; unpin it first.") : Optional.empty());
    }

    private static String objection(String owner) {
        String name = Owners.nameOf(owner);
        if (owner.startsWith(Owners.FILE)) {
            return "This copy came in a release file, and other nodes of this site may still need it. The label's next file"
                    + " replaces it. Use --force (force=true over REST) to delete the copy now.";
        }
        return Owners.isFollow(owner)
                ? "The follow " + name + " needs this copy. End the follow with mesh capsule stop " + name + "."
                : "The label " + name
                        + " points to this capsule, and this copy may be the only one. Point the label elsewhere or remove"
                        + " it, or use --force (force=true over REST) to delete the copy anyway.";
    }
}
