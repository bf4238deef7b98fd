package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.remote.Destination;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.WebAddress;

/** The owner's side of links for browsers. Only a mirror that has invited this node is asked, and a zone has one at a time. */
public final class WebLinks {
    private static final Set<ZoneReply> NOT_SERVED = Set.of(new ZoneReply.Done(), ZoneReply.Refusal.NOT_HELD);

    private final OwnerParts owner;
    private final StatusTable statuses;
    private final WebHosts hosts;

    public WebLinks(OwnerParts owner, StatusTable statuses) {
        this.owner = owner;
        this.statuses = statuses;
        this.hosts = owner.webHosts();
    }

    public Optional<WebAddress> of(Bytes32 zone) {
        return hosts.addressOf(zone);
    }

    /** Of the first mirror that would serve browsers. The question names no zone. */
    public WebAddress offered() {
        return firstHost(
                        invited(),
                        mirror -> owner.network()
                                .ask(
                                        new Destination.Mirror(mirror),
                                        Isolation.ofTicket(mirror),
                                        new ZoneRequest.CheckWeb(owner.tickets().secretFor(mirror))))
                .address();
    }

    /** Holds for later versions too. A zone stays with its mirror, which would otherwise go on serving it unnoticed. */
    public synchronized void enable(OwnedZone zone) {
        if (!zone.head().isLive(owner.context().nowMillis())) {
            throw ZoneFailure.conflict(ErrorCodes.NOT_APPLICABLE, "This link has ended; share the files again.");
        }
        hosts.retain(owner.store().zones());
        List<NodeId> mirrors = hosts.mirrorOf(zone.hash())
                .filter(owner.tickets()::isInvitedBy)
                .map(List::of)
                .orElseGet(() -> invitedOf(zone));
        if (mirrors.isEmpty() && !invited().isEmpty()) {
            throw notHeld();
        }
        hosts.put(zone.hash(), firstHost(mirrors, mirror -> tell(mirror, zone, true)));
    }

    /**
     * A node that has recovered the zone does not know which mirror was asked, and tells all that have invited it. That includes
     * those that the head no longer names, since a mirror that was full serves browsers again once it has caught up.
     */
    public synchronized void disable(OwnedZone zone) {
        owner.tickets().connect();
        for (NodeId mirror : hosts.mirrorOf(zone.hash())
                .map(List::of)
                .orElseGet(() -> owner.tickets().invitedFor(zone.hash()))) {
            if (tell(mirror, zone, false).filter(NOT_SERVED::contains).isEmpty()) {
                throw new ZoneFailure(
                        ZoneFailure.Reason.UNREACHABLE,
                        "A mirror has not confirmed, so the link may still open in browsers; try again, or use mesh withdraw.");
            }
        }
        hosts.remove(zone.hash());
        statuses.clear(zone.hash(), OwnerWarning.Kind.WEB_MIRROR_BEHIND);
    }

    private List<NodeId> invitedOf(OwnedZone zone) {
        return invited().stream().filter(zone.head().mirrors()::contains).toList();
    }

    private List<NodeId> invited() {
        return owner.tickets().all().stream()
                .map(it -> it.ticket().mirror())
                .sorted()
                .toList();
    }

    private Optional<ZoneReply> tell(NodeId mirror, OwnedZone zone, boolean given) {
        return owner.network()
                .ask(
                        new Destination.Mirror(mirror),
                        owner.tickets().isolationOf(zone.hash()),
                        new ZoneRequest.SetWeb(zone.key()
                                .consent(mirror, given, owner.context().random())));
    }

    private WebHosts.Host firstHost(List<NodeId> mirrors, Function<NodeId, Optional<ZoneReply>> ask) {
        owner.tickets().connect();
        Set<ZoneReply> refusals = new HashSet<>();
        for (NodeId mirror : mirrors) {
            ZoneReply reply = ask.apply(mirror).orElse(ZoneReply.Refusal.BUSY);
            if (reply instanceof ZoneReply.Web(WebAddress address)) {
                return new WebHosts.Host(mirror, address);
            }
            refusals.add(reply);
        }
        if (refusals.contains(ZoneReply.Refusal.BUSY)) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.UNREACHABLE,
                    "A mirror does not answer, and no other serves browsers for you; try again later.");
        }
        throw refusals.contains(ZoneReply.Refusal.NOT_HELD) || refusals.contains(ZoneReply.Refusal.INVALID)
                ? notHeld()
                : ZoneFailure.conflict(
                        ErrorCodes.NO_SUITABLE_MIRROR,
                        "No mirror serves browsers for you. A mirror's operator can allow that with mesh mirror"
                                + " invite --web, or with mesh mirror web for a ticket that is in use.");
    }

    private static ZoneFailure notHeld() {
        return ZoneFailure.conflict(
                ErrorCodes.NO_SUITABLE_MIRROR,
                "No mirror that serves browsers has these files; mesh zone show says why.");
    }
}
