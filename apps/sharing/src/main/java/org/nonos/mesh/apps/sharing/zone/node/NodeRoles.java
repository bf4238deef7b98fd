package org.nonos.mesh.apps.sharing.zone.node;

import java.util.Collection;
import java.util.Optional;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.directory.HeadDirectory;
import org.nonos.mesh.apps.sharing.zone.mirror.Auditor;
import org.nonos.mesh.apps.sharing.zone.mirror.GrantTable;
import org.nonos.mesh.apps.sharing.zone.mirror.MirrorResponder;
import org.nonos.mesh.apps.sharing.zone.mirror.MirrorStore;
import org.nonos.mesh.apps.sharing.zone.mirror.MirrorUpkeep;
import org.nonos.mesh.apps.sharing.zone.mirror.Seeding;
import org.nonos.mesh.apps.sharing.zone.mirror.WebMirror;
import org.nonos.mesh.apps.sharing.zone.owner.DeliveredHeads;
import org.nonos.mesh.apps.sharing.zone.owner.HiddenServices;
import org.nonos.mesh.apps.sharing.zone.owner.KeyDeposits;
import org.nonos.mesh.apps.sharing.zone.owner.MirrorAccess;
import org.nonos.mesh.apps.sharing.zone.owner.OwnerParts;
import org.nonos.mesh.apps.sharing.zone.owner.OwnerStore;
import org.nonos.mesh.apps.sharing.zone.owner.OwnerUpkeep;
import org.nonos.mesh.apps.sharing.zone.owner.SelfHosting;
import org.nonos.mesh.apps.sharing.zone.owner.SettledZones;
import org.nonos.mesh.apps.sharing.zone.owner.TicketTable;
import org.nonos.mesh.apps.sharing.zone.owner.WebHosts;
import org.nonos.mesh.apps.sharing.zone.owner.WebLinks;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneHistory;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneOwner;
import org.nonos.mesh.apps.sharing.zone.reader.DirectLookup;
import org.nonos.mesh.apps.sharing.zone.reader.FollowedZones;
import org.nonos.mesh.apps.sharing.zone.reader.FoundZone;
import org.nonos.mesh.apps.sharing.zone.reader.PetnameTable;
import org.nonos.mesh.apps.sharing.zone.reader.ReadTable;
import org.nonos.mesh.apps.sharing.zone.reader.ZoneResolver;
import org.nonos.mesh.apps.sharing.zone.remote.HeadBudget;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneServer;
import org.nonos.mesh.apps.sharing.zone.report.ReportStore;
import org.nonos.mesh.apps.sharing.zone.store.DenyList;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.Ticket;
import org.nonos.mesh.zone.ZoneLink;

/** Directory, mirror, owner and reader of one node, and the rules that span them. */
public record NodeRoles(
        DenyList denied,
        HeadDirectory directory,
        MirrorStore mirror,
        Auditor auditor,
        MirrorUpkeep mirrorUpkeep,
        WebMirror webMirror,
        WebLinks webLinks,
        MirrorResponder responder,
        ZoneServer server,
        Seeding seeding,
        OwnerStore owned,
        TicketTable tickets,
        OwnerUpkeep ownerUpkeep,
        ZoneOwner owner,
        PetnameTable names,
        ZoneResolver resolver,
        DirectLookup lookup,
        ReadTable reads,
        ReportStore reportStore,
        RepairWatch repairWatch) {

    public static NodeRoles open(
            ZoneContext context, ZoneNetwork network, HiddenServices services, ZoneStorage storage, ZoneLimits limits) {
        DenyList denied = new DenyList(storage.keys());
        HeadDirectory directory = new HeadDirectory(context, network, storage.records(), denied, limits.maxHeads());
        MirrorStore mirror = new MirrorStore(
                context,
                storage.records(),
                storage.mirroredPacks(),
                new GrantTable(context, storage.keys(), limits.openQuotaBytes()),
                denied);
        Auditor auditor = new Auditor(context, network, storage.records(), storage.mirroredPacks());
        MirrorUpkeep mirrorUpkeep = new MirrorUpkeep(context, network, mirror, auditor, limits.repair());

        WebMirror webMirror = new WebMirror(context, storage.keys(), storage.records(), mirror);
        ReportStore reportStore = openReports(context, network, storage, mirror, denied);
        MirrorResponder responder =
                new MirrorResponder(context, directory, mirror, mirrorUpkeep, webMirror, reportStore);

        OwnerParts parts = openOwner(context, network, services, storage, limits);
        OwnerStore owned = parts.store();
        TicketTable tickets = parts.tickets();
        OwnerUpkeep ownerUpkeep = new OwnerUpkeep(parts);
        PetnameTable names = new PetnameTable(storage.keys());
        ZoneResolver resolver = new ZoneResolver(
                context,
                network,
                storage.keys(),
                denied,
                storage.cache(),
                name -> names.find(name).or(() -> owned.named(name).map(it -> ZoneLink.to(it.address()))));
        NodeRoles roles = new NodeRoles(
                denied,
                directory,
                mirror,
                auditor,
                mirrorUpkeep,
                webMirror,
                new WebLinks(parts, ownerUpkeep.statuses()),
                responder,
                new ZoneServer(
                        context,
                        limits.maxReaders(),
                        new HeadBudget(context, responder::reservedAccount),
                        responder::answer,
                        mirrorUpkeep::refused),
                new Seeding(context, network, mirror, mirrorUpkeep),
                owned,
                tickets,
                ownerUpkeep,
                new ZoneOwner(parts, ownerUpkeep),
                names,
                resolver,
                new DirectLookup(
                        context.self(),
                        resolver,
                        tickets.direct(),
                        new FollowedZones(context, network, resolver, denied)),
                new ReadTable(context, network, storage.ownPacks(), storage.cache(), denied),
                reportStore,
                new RepairWatch(context, network, limits.metered()));
        if (directory.size() == 0 && mirror.zones().isEmpty() && owned.zones().isEmpty()) {
            context.clock().assume();
        }
        // A crash may have come between listing and deleting.
        denied.all().forEach(roles::delete);
        return roles;
    }

    /** A node keeps reports if it mirrors their zone or offers to be a directory. */
    private static ReportStore openReports(
            ZoneContext context, ZoneNetwork network, ZoneStorage storage, MirrorStore mirror, DenyList denied) {
        return new ReportStore(context, storage.records(), ReportStore.Limits.DEFAULT, zone -> {
            boolean responsible =
                    mirror.zones().contains(zone) || network.ring().networks().containsKey(context.self());
            return responsible && !denied.contains(zone)
                    ? Optional.of(mirror.isInvited(zone) ? ReportStore.Room.RESERVED : ReportStore.Room.COMMON)
                    : Optional.empty();
        });
    }

    private static OwnerParts openOwner(
            ZoneContext context, ZoneNetwork network, HiddenServices services, ZoneStorage storage, ZoneLimits limits) {
        TicketTable tickets = new TicketTable(context, network, storage.keys());
        OwnerStore store = new OwnerStore(
                context,
                storage.keys(),
                storage.ownPacks(),
                new ZoneHistory(context, storage.records(), storage.ownPacks(), limits.historyBytes()),
                tickets);
        WebHosts webHosts = new WebHosts(storage.keys());
        return new OwnerParts(
                context,
                network,
                store,
                tickets,
                webHosts,
                new MirrorAccess(context, network, tickets, webHosts, storage.ownPacks()),
                new SelfHosting(context, services, store, limits.maxSelfHosted()),
                new KeyDeposits(context, network, tickets, storage.keys(), limits.depositKeys()),
                new SettledZones(context, tickets, storage.records(), limits.metered()),
                new DeliveredHeads(context.self(), storage.records()));
    }

    public TypedNames typed() {
        return new TypedNames(this);
    }

    /** About every second, from one thread. */
    public void tick() {
        repairWatch.tick();
        ownerUpkeep.tick();
        mirrorUpkeep.tick();
        directory.tick();
        webMirror.tick();
        reportStore.tick();
    }

    /** Deletes what the node stores for others or has read of these zones, and refuses them from now on. */
    public void deny(Collection<Bytes32> zones) {
        if (zones.stream()
                .flatMap(zone -> owned.latest(zone).stream())
                .anyMatch(it -> !it.head().isWithdrawn())) {
            throw ZoneFailure.conflict(
                    ErrorCodes.NOT_APPLICABLE,
                    "This node owns one of these zones; mesh withdraw deletes it, at its mirrors too.");
        }
        denied.set(zones, true);
        zones.forEach(this::delete);
    }

    private void delete(Bytes32 zone) {
        mirror.remove(zone);
        directory.remove(zone);
        reportStore.removeZone(zone);
        resolver.purge(zone);
    }

    /** Returns the zone's hash. */
    public Bytes32 seed(ZoneLink link, Optional<Long> quotaBytes) {
        FoundZone found = resolver.find(link, false, Isolation.PUBLIC);
        seeding.start(found.head(), found.content().service(), found.holders(), quotaBytes);
        return found.head().zone().hash();
    }

    /** Zones that exist are placed there too. */
    public TicketTable.HeldTicket useMirror(Ticket ticket) {
        return owner.useMirror(ticket);
    }

    /** Petnames and the names of own zones are one namespace. */
    public PetnameTable.Binding addName(Petname name, ZoneLink link, boolean replace) {
        if (owned.named(name).filter(it -> !it.address().equals(link.address())).isPresent()) {
            throw ZoneFailure.conflict(
                    ErrorCodes.NAME_TAKEN, "One of this node's own zones has that name; choose another.");
        }
        return names.put(name, link, replace);
    }

    /** Reads the name of an own zone, which may be a new one. */
    public Petname ownName(String typed) {
        Petname name = ZoneFailure.require(Petname.parse(typed), ZoneFailure.Reason.BAD_LINK);
        if (owned.named(name).isEmpty() && names.find(name).isPresent()) {
            throw ZoneFailure.conflict(
                    ErrorCodes.NAME_TAKEN,
                    "That name already refers to another zone; choose another, or free it with mesh name remove.");
        }
        return name;
    }
}
