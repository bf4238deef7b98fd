package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.discovery.Contact;
import org.nonos.mesh.protocol.discovery.Reach;
import org.nonos.mesh.zone.ZoneLink;

/** Extends a link for readers who are in no mesh. */
public final class InvitingLink {

    private InvitingLink() {}

    /**
     * Adds the owner's peers. Its own invitation names it, so that is added only if the owner can be dialled or nobody else can. An
     * IPv6 address alone does not count, since home routers filter it.
     */
    public static ZoneLink of(ZoneLink link, List<Contact> peers, Optional<String> invitation) {
        ZoneLink throughPeers = link.plus(peers);
        ZoneLink direct = new ZoneLink(link.address(), link.path(), link.min(), link.mirrors(), invitation);
        boolean dialable =
                direct.endpoints().stream().map(Reach::of).anyMatch(it -> it == Reach.INTERNET || it == Reach.OVERLAY);
        return dialable || Reach.of(throughPeers.endpoints()) != Reach.INTERNET
                ? direct.plus(throughPeers.contacts())
                : throughPeers;
    }
}
