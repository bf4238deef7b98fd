package org.nonos.mesh.state.holding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.capsule.AccessKey;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.catalogue.AccessTable;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.catalogue.Tables;

/** Applies what the gateway knows of zones to the keys of private capsules. */
public record AccessChanges(Catalogue catalogue) {

    public void take(StateInput.OfAccess input, Effects<StateEffect> out) {
        List<Write> writes = new ArrayList<>();
        Reply<Boolean> reply = Reply.given(true);
        switch (input) {
            case StateInput.Grant grant -> reply = grant(grant, writes);
            case StateInput.Revoke revoke -> catalogue.access().revoke(revoke.key(), writes);
            case StateInput.Hint hint -> {
                hint.sources().forEach((id, source) -> hint(id, hint.key(), source, writes));
                catalogue.trimAccess(writes);
            }
        }
        out.add(new StateEffect.Persist(writes));
        out.add(new StateEffect.Answer<>(input.ask(), reply));
    }

    /** A copy that has its key needs no other, and a stranger's label must not change what this node does with it. */
    private void hint(Bytes32 id, AccessKey key, NodeId source, List<Write> writes) {
        boolean settled = catalogue.holds(id) && !catalogue.access().keys(id).isEmpty();
        Optional<Manifest> known = known(id);
        if (!settled
                && known.filter(it -> !it.isPrivate() || catalogue.isOwn(it)).isEmpty()) {
            catalogue.access().hint(id, key, source, writes);
        }
    }

    private Reply<Boolean> grant(StateInput.Grant grant, List<Write> writes) {
        Optional<Manifest> capsule = known(grant.capsuleId()).filter(Manifest::isPrivate);
        if (capsule.isEmpty()) {
            return Reply.given(false);
        }
        if (!catalogue.access().grant(grant.capsuleId(), grant.key(), writes)) {
            return Reply.refused(
                    Reply.Why.TOO_MANY,
                    "A private capsule can be released in at most " + AccessTable.MAX_KEYS
                            + " zones. Publish its files again for this zone.");
        }
        catalogue
                .patches()
                .leadingTo(capsule.get())
                .forEach(patch -> catalogue.access().grant(patch.capsuleId(), grant.key(), writes));
        return Reply.given(true);
    }

    private Optional<Manifest> known(Bytes32 id) {
        return Optional.ofNullable(catalogue.manifest(id)).map(Tables.StoredManifest::manifest);
    }
}
