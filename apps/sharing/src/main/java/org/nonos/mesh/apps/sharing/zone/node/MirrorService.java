package org.nonos.mesh.apps.sharing.zone.node;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.mirror.Grant;
import org.nonos.mesh.apps.sharing.zone.mirror.MirrorStore;
import org.nonos.mesh.apps.sharing.zone.mirror.MirroredZone;
import org.nonos.mesh.apps.sharing.zone.mirror.QuotaLedger;
import org.nonos.mesh.apps.sharing.zone.mirror.WebBudgets;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Ticket;

/** What an operator does with the zones that this node stores for others: tickets, quotas, seeding and the deny list. */
public final class MirrorService {
    /**
     * @param web the grant's budget for browsers, if it has one
     * @param suspended whether it came from a backup, and counts as revoked until its quota is set again
     */
    public record GrantView(Grant grant, QuotaLedger.Usage usage, Optional<WebBudgets.Budget> web, boolean suspended) {}

    /**
     * @param copies how many copies this mirror counts, its own included
     * @param failure why the last visit left the zone incomplete or outdated
     */
    public record ZoneView(Bytes32 hash, MirroredZone zone, long missingBytes, int copies, Optional<String> failure) {}

    /** A new ticket, and the id of its grant. */
    public record Invitation(Ticket ticket, Bytes32 grant) {}

    private final NodeRoles roles;
    private final MirrorStore store;

    public MirrorService(NodeRoles roles) {
        this.roles = roles;
        this.store = roles.mirror();
    }

    public List<GrantView> grants() {
        return store.grants().all().stream().map(this::view).toList();
    }

    private GrantView view(Grant grant) {
        Optional<Grant> suspended = store.grants().suspended(grant.id());
        return new GrantView(
                suspended.orElse(grant),
                store.ledger().of(grant.id()),
                roles.webMirror().budgets().of(grant.id()),
                suspended.isPresent());
    }

    /** @param webBytes the monthly traffic for browsers; with 0, the ticket's zones are not served to them */
    public Invitation invite(long quotaBytes, String note, long webBytes) {
        if (webBytes > 0) {
            roles.webMirror().requireAddress();
        }
        Ticket ticket = store.grants().invite(quotaBytes, note);
        Grant grant = store.grants().ofTicket(ticket.secret()).orElseThrow();
        if (webBytes > 0) {
            roles.webMirror().allow(grant, webBytes);
        }
        return new Invitation(ticket, grant.id());
    }

    public GrantView setQuota(Grant grant, long quotaBytes) {
        return view(store.grants().setQuota(grant, quotaBytes));
    }

    public GrantView setWebBudget(Grant grant, long monthlyBytes) {
        roles.webMirror().allow(grant, monthlyBytes);
        return view(grant);
    }

    /** @param purge whether the grant's zones are deleted now; otherwise they stay until they expire */
    public void revoke(Grant grant, boolean purge) {
        store.revoke(grant, purge);
    }

    /** Returns the stored zones, and the deleted ones that the mirror still remembers. */
    public Set<Bytes32> zones() {
        return store.zones();
    }

    public int storedZones() {
        return store.ledger().total().zones();
    }

    /** Returns nothing for a zone that is deleted or unknown. */
    public Optional<ZoneView> find(Bytes32 zone) {
        return store.find(zone)
                .filter(MirroredZone::isActive)
                .map(it -> new ZoneView(
                        zone,
                        it,
                        store.missingBytes(it),
                        roles.auditor().copies(zone),
                        roles.mirrorUpkeep().failure(zone)));
    }

    public ZoneView show(String typed) {
        return require(roles.typed().zone(typed));
    }

    private ZoneView require(Bytes32 zone) {
        return find(zone)
                .orElseThrow(
                        () -> new ZoneFailure(ZoneFailure.Reason.NO_SUCH_ZONE, "This node does not store that zone."));
    }

    public ZoneView seed(String typed, Optional<Long> quotaBytes) {
        return require(roles.seed(roles.resolver().linkOf(typed), quotaBytes));
    }

    public void stopSeeding(String typed) {
        roles.seeding().stop(roles.typed().zone(typed));
    }

    public TypedNames.DenyEntry denyEntry(String typed) {
        return roles.typed().denyEntry(typed);
    }

    public Set<Bytes32> denied() {
        return roles.denied().all();
    }

    public void setDenied(Collection<Bytes32> zones, boolean denied) {
        if (denied) {
            roles.deny(zones);
        } else {
            roles.denied().set(zones, false);
        }
    }
}
