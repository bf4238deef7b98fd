package org.nonos.mesh.apps.sharing.zone.mirror;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Ticket;
import org.nonos.mesh.zone.ZoneHead;

/** The operator's consent. Without a grant, a node mirrors nothing. Of a ticket only the hash is stored. */
public final class GrantTable {
    private static final int MAX_GRANTS = 1_024;
    private static final int MAX_NOTE_CHARS = 200;

    private final ZoneContext context;
    private final RowTable<Grant> table;
    private final long configuredOpenBytes;

    /** These grants came from a backup, and count as revoked until the operator sets their quota again. */
    private final RowTable<Boolean> suspended;

    /** @param configuredOpenBytes above 0, it overrides the stored quota for strangers */
    public GrantTable(ZoneContext context, RowTable.Source tables, long configuredOpenBytes) {
        this.context = context;
        this.table = tables.open("grants", Grant.FORMAT);
        this.suspended =
                tables.open("grants-restored", new RowFormat<Boolean>((_, out) -> out.u8(1), ByteReader::flag));
        this.configuredOpenBytes = configuredOpenBytes;
    }

    public Ticket invite(long quotaBytes, String note) {
        if (note.length() > MAX_NOTE_CHARS || note.chars().anyMatch(Character::isISOControl)) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.BAD_INPUT,
                    "A note must be one line of at most " + MAX_NOTE_CHARS + " characters.");
        }
        Ticket ticket = Ticket.generate(context.self(), context.random());
        put(new Grant(Grant.idOfTicket(ticket.secret()), Grant.Kind.TICKET, note, quotaBytes, Optional.empty()));
        return ticket;
    }

    /** Empty if the ticket is unknown or revoked. */
    public Optional<Grant> ofTicket(byte[] secret) {
        return find(Grant.idOfTicket(secret)).filter(it -> it.quotaBytes() > 0);
    }

    public Grant open() {
        Grant configured = new Grant(Grant.OPEN_ID, Grant.Kind.OPEN, "", configuredOpenBytes, Optional.empty());
        return configuredOpenBytes > 0 ? configured : usable(Grant.OPEN_ID).orElse(configured);
    }

    public Optional<Grant> find(Bytes32 id) {
        return id.equals(Grant.OPEN_ID) ? Optional.of(open()) : usable(id);
    }

    private Optional<Grant> usable(Bytes32 id) {
        return table.get(id)
                .map(it -> suspended.keys().contains(id) ? new Grant(id, it.kind(), it.note(), 0, it.source()) : it);
    }

    /** Suspends the tickets and the quota for strangers, because the operator may have ended them since the backup. */
    public void suspendAll() {
        table.values()
                .filter(it -> it.kind() != Grant.Kind.SEED && it.quotaBytes() > 0)
                .toList()
                .forEach(it -> suspended.put(it.id(), true));
    }

    public boolean hasSuspended() {
        return suspended.keys().stream().anyMatch(it -> suspended(it).isPresent());
    }

    /** Returns the grant with the quota that it had, if it is suspended. */
    public Optional<Grant> suspended(Bytes32 id) {
        return suspended
                .get(id)
                .flatMap(_ -> table.get(id))
                .filter(it -> it.kind() != Grant.Kind.OPEN || configuredOpenBytes == 0);
    }

    /**
     * Returns the grants under which a version may be stored, in order of preference. Recovery and web links depend on a zone's
     * ticket, so the quota for strangers never stands in for a ticket that is full or revoked.
     *
     * @param offered the ticket that the request shows, even if it is unknown or revoked, or the operator's seed
     */
    List<Grant> usableFor(ZoneHead head, Optional<MirroredZone> old, Optional<Bytes32> offered) {
        Optional<Grant> own = old.flatMap(it -> find(it.grant())
                .filter(grant -> grant.kind() != Grant.Kind.OPEN && (grant.quotaBytes() > 0 || it.isActive())));
        boolean hasTicket = own.filter(it -> it.kind() == Grant.Kind.TICKET && it.quotaBytes() > 0)
                .isPresent();
        Optional<Grant> other = offered.flatMap(this::find).filter(it -> !hasTicket || it.kind() == Grant.Kind.TICKET);
        boolean addsNoPack = old.filter(
                        it -> it.isActive() && it.packs().keySet().containsAll(head.packs()))
                .isPresent();
        Optional<Grant> strangers = Optional.of(open()).filter(_ -> own.isEmpty() && (offered.isEmpty() || addsNoPack));
        return Stream.of(own, other, strangers)
                .flatMap(Optional::stream)
                .filter(it -> it.quotaBytes() > 0)
                .distinct()
                .toList();
    }

    public List<Grant> all() {
        return Stream.concat(
                        Stream.of(open()),
                        table.values()
                                .filter(it -> it.kind() != Grant.Kind.OPEN)
                                .flatMap(it -> usable(it.id()).stream()))
                .toList();
    }

    /** Zones that are stored already stay until they expire. */
    public Grant setQuota(Grant grant, long quotaBytes) {
        if (grant.kind() == Grant.Kind.OPEN && configuredOpenBytes > 0) {
            throw ZoneFailure.conflict(
                    ErrorCodes.NEEDS_SETTING,
                    "The setting mesh.gateway.zones.open-quota gives this quota; change it there.");
        }
        return put(new Grant(grant.id(), grant.kind(), grant.note(), quotaBytes, grant.source()));
    }

    synchronized Grant put(Grant grant) {
        if (!table.keys().contains(grant.id()) && table.keys().size() >= MAX_GRANTS) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.LIMIT_REACHED,
                    "This node has reached its limit of " + MAX_GRANTS
                            + " tickets and seeds; remove one with mesh mirror revoke --purge.");
        }
        table.put(grant.id(), grant);
        suspended.remove(grant.id());
        return grant;
    }

    void remove(Bytes32 id) {
        table.remove(id);
        suspended.remove(id);
    }
}
