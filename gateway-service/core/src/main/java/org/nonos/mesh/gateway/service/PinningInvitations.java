package org.nonos.mesh.gateway.service;

import java.util.Optional;
import java.util.function.Supplier;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.identity.HybridIdentity;
import org.nonos.mesh.gateway.identity.PinTable;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.feature.InvitationFilter;
import org.nonos.mesh.gateway.service.key.PinStore;
import org.nonos.mesh.gateway.service.link.Link;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.protocol.discovery.Invitation;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.LinkEnd;

/**
 * Puts the hash of this node's post-quantum key into its invitations, and pins that of an inviter before it is dialled.
 *
 * @param next a feature's filter
 */
record PinningInvitations(HybridIdentity identity, PinStore store, Links links, InvitationFilter next)
        implements InvitationFilter {
    @Override
    public String inviting(String uri) {
        return next.inviting(identity.withKeyHash(uri));
    }

    @Override
    public <T> T accepting(String pasted, Supplier<T> discovery) {
        Invitation invitation = Invitation.parse(pasted).asOptional().orElse(null);
        if (invitation == null || invitation.keyHash().isEmpty()) {
            // A pin that exists still decides on the link.
            return next.accepting(pasted, discovery);
        }
        NodeId inviter = invitation.record().nodeId();
        boolean isNew = store.table().hashOf(inviter).isEmpty();
        Optional<Link> unchecked = links.find(inviter).filter(_ -> isNew);
        if (!store.table().pin(inviter, invitation.keyHash().get(), PinTable.Source.INVITATION)) {
            throw CallFailure.conflict(
                    ErrorCodes.KEY_MISMATCH,
                    "The invitation contains a post-quantum key that differs from the one pinned for its"
                            + " node, so one of them is forged. If you trust the invitation, run: mesh peers unpin "
                            + inviter.onionAddress().text());
        }
        try {
            T accepted = next.accepting(pasted, discovery);
            unchecked.ifPresent(link -> link.close(LinkEnd.REPLACED));
            return accepted;
        } catch (RuntimeException refused) {
            if (isNew) {
                store.table().unpin(inviter);
            }
            throw refused;
        } finally {
            store.flush();
        }
    }
}
