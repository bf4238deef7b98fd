package org.nonos.mesh.apps.sharing.zone.mirror;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneEvent;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.store.DenyList;
import org.nonos.mesh.apps.sharing.zone.store.PackStore;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneHead;

/** A mirror's promises and packs, kept in step. A promise is on disk before it is given, and packs before their head is shown. */
public final class MirrorStore {

    final DraftTable drafts;
    private final ZoneContext context;
    private final RowTable<MirroredZone> table;
    private final PackStore packs;
    private final GrantTable grants;
    private final DenyList denied;
    private final QuotaLedger ledger;
    private final RecoveryTable recovery;
    private final NewerHeads newer;
    final HeadWaiters waiters;
    private final Set<Bytes32> withheld = ConcurrentHashMap.newKeySet();
    private final Map<Bytes32, Long> progressAtMillis = new HashMap<>();

    public MirrorStore(
            ZoneContext context, RowTable.Source tables, PackStore packs, GrantTable grants, DenyList denied) {
        this.context = context;
        this.table = tables.open("mirrored", MirroredZone.FORMAT);
        this.packs = packs;
        this.grants = grants;
        this.denied = denied;
        this.ledger = new QuotaLedger(context, packs, grants);
        this.waiters = new HeadWaiters(context);
        this.drafts = new DraftTable(context, packs, grants, ledger, denied);
        this.recovery = new RecoveryTable(tables);
        this.newer = new NewerHeads(context, tables);
        newer.reviewAll(table);
        table.values().forEach(this::count);
        packs.zones().forEach(this::deleteUnpromised);
    }

    private void count(MirroredZone zone) {
        ledger.add(zone, 1);
        Bytes32 hash = zone.highest().zone().hash();
        if (zone.isWithheld()) {
            withheld.add(hash);
        } else {
            withheld.remove(hash);
        }
    }

    public ZoneReply serve(ZoneRequest.GetChunk request) {
        Bytes32 zone = request.zone().hash();
        return withheld.contains(zone) || newer.withholds(zone, request.id().pack())
                ? ZoneReply.Refusal.NOT_HELD
                : packs.serve(request);
    }

    /** Returns the published head that has superseded the version that is stored here, if the mirror knows one. */
    Optional<ZoneHead> newerHead(Bytes32 zone) {
        return newer.find(zone);
    }

    synchronized ZoneReply putKey(ZoneRequest.PutKey request) {
        Optional<ZoneHead> head = headUnder(
                        Grant.idOfTicket(request.ticket()), request.zone().hash())
                .filter(it -> !it.isWithdrawn());
        head.ifPresent(it -> recovery.putKey(it, request.sealed()));
        return head.isPresent() ? new ZoneReply.Done() : ZoneReply.Refusal.NOT_HELD;
    }

    ZoneReply getKey(ZoneRequest.GetKey request) {
        return grants.ofTicket(request.ticket())
                .map(grant -> recovery.zonesAfter(request.after())
                        .flatMap(zone -> headUnder(grant.id(), zone).flatMap(recovery::answer).stream())
                        .findFirst()
                        .orElse(ZoneReply.Refusal.NOT_HELD))
                .orElse(ZoneReply.Refusal.NO_CONSENT);
    }

    private Optional<ZoneHead> headUnder(Bytes32 grant, Bytes32 zone) {
        return table.get(zone).filter(it -> it.grant().equals(grant)).flatMap(MirroredZone::head);
    }

    private boolean isInvited(MirroredZone zone) {
        return grants.find(zone.grant())
                .filter(it -> it.kind() == Grant.Kind.TICKET)
                .isPresent();
    }

    public Optional<MirroredZone> find(Bytes32 zone) {
        return table.get(zone);
    }

    /** Returns whether the zone is stored under a ticket, or seeded. */
    public boolean isInvited(Bytes32 zone) {
        return find(zone).filter(it -> !it.grant().equals(Grant.OPEN_ID)).isPresent();
    }

    /** Deleted ones too. */
    public Set<Bytes32> zones() {
        return table.keys();
    }

    public QuotaLedger ledger() {
        return ledger;
    }

    public GrantTable grants() {
        return grants;
    }

    public PackStore packs() {
        return packs;
    }

    /**
     * Promises to store a version, under one of the grants that {@link GrantTable#usableFor} allows.
     *
     * @param chunks of each of its packs
     * @param offered the id of a ticket or seed
     */
    synchronized ZoneReply promise(
            ZoneHead head, Map<Bytes32, Integer> chunks, Optional<Bytes32> offered, long untilMillis) {
        Bytes32 zone = head.zone().hash();
        Optional<MirroredZone> old = table.get(zone);
        if (denied.contains(zone) || !context.accepts(head)) {
            return ZoneReply.Refusal.NO_CONSENT;
        }
        if (newer.find(zone)
                .filter(it -> it.version().compareTo(head.version()) > 0)
                .isPresent()) {
            return ZoneReply.Refusal.OUTDATED;
        }
        int order = old.map(it -> head.compareTo(it.highest())).orElse(1);
        boolean promised = order <= 0
                && old.filter(it -> it.isActive() && it.highest().packs().equals(head.packs()))
                        .isPresent();
        if (order < 0 || !head.isLive(context.nowMillis())) {
            return promised ? stored(head) : ZoneReply.Refusal.OUTDATED;
        }
        List<Grant> usable = grants.usableFor(head, old, offered);
        Optional<ZoneReply.Refusal> refusal = admit(
                usable,
                old,
                old.orElse(MirroredZone.deleted(Grant.OPEN_ID, Optional.empty()))
                        .expecting(head, chunks, untilMillis));
        if (refusal.isEmpty() || promised) {
            progressAtMillis.merge(zone, context.steadyMillis(), (before, now) -> promised ? before : now);
            return stored(head);
        }
        if (usable.isEmpty()) {
            return ZoneReply.Refusal.NO_CONSENT;
        }
        if (offered.isPresent() && usable.getFirst().kind() != Grant.Kind.OPEN && drafts.discardAll()) {
            return promise(head, chunks, offered, untilMillis);
        }
        context.count(refusal.get() == ZoneReply.Refusal.FULL ? ZoneEvent.MIRROR_FULL : ZoneEvent.STORAGE_FAILED);
        return refusal.get();
    }

    /**
     * Saves the zone under the first grant that has room, or returns why none has. The zone's own replaced packs, and then the
     * grant's withdrawn zones, are deleted early to make room.
     */
    private Optional<ZoneReply.Refusal> admit(List<Grant> usable, Optional<MirroredZone> old, MirroredZone next) {
        ZoneHead head = next.highest();
        ZoneReply.Refusal reason = ZoneReply.Refusal.FULL;
        for (Grant grant : usable) {
            for (MirroredZone variant : List.of(next, next.withoutReplaced(MirroredZone.PERMANENT))) {
                Optional<ZoneReply.Refusal> refusal = ledger.refusal(grant, old, variant);
                if (refusal.isEmpty()) {
                    MirroredZone admitted = variant.under(grant.id());
                    save(head.zone().hash(), packs.hasAll(head) ? admitted.completed(context.nowMillis()) : admitted);
                    return refusal;
                }
                if (refusal.get() == ZoneReply.Refusal.STORAGE_FAILED) {
                    reason = refusal.get();
                }
            }
            if (next.withoutReplaced(MirroredZone.PERMANENT).bytes() <= grant.quotaBytes()
                    && deleteOneWithheld(grant, next)) {
                return admit(usable, old, next);
            }
        }
        return Optional.of(reason);
    }

    private boolean deleteOneWithheld(Grant grant, MirroredZone except) {
        Optional<MirroredZone> found = withheld.stream()
                .flatMap(zone -> table.get(zone).stream())
                .filter(it -> it.grant().equals(grant.id())
                        && !it.isActive()
                        && !it.head().equals(except.head()))
                .findFirst();
        found.ifPresent(it -> save(it.highest().zone().hash(), MirroredZone.deleted(it.grant(), it.head())));
        return found.isPresent();
    }

    private ZoneReply stored(ZoneHead head) {
        return new ZoneReply.Stored(head.packs().stream()
                .map(pack -> packs.storedChunks(head.zone().hash(), pack))
                .toList());
    }

    /** Drops a pending version at the wish of its owner, who has cancelled the upload. */
    synchronized ZoneReply abandon(ZoneRequest.Abandon request) {
        Bytes32 zone = request.zone().hash();
        table.get(zone)
                .filter(it -> it.grant().equals(Grant.idOfTicket(request.ticket()))
                        && it.pending().map(ZoneHead::hash).equals(Optional.of(request.head())))
                .ifPresent(it -> {
                    if (it.head().isEmpty()) {
                        remove(zone);
                    } else {
                        save(zone, it.abandoned());
                    }
                });
        return new ZoneReply.Done();
    }

    /**
     * Takes a published head of a stored zone. The mirror follows one that needs no new pack, and otherwise records that its own
     * version is superseded. Returns whether the head is now the zone's highest.
     */
    synchronized boolean follow(ZoneHead head) {
        Bytes32 zone = head.zone().hash();
        table.get(zone)
                .filter(old -> context.accepts(head) && head.compareTo(old.highest()) > 0)
                .ifPresent(old -> {
                    if (head.isWithdrawn() && !head.isFinal() && isInvited(old)) {
                        old.head().filter(_ -> old.serves(packs)).ifPresent(recovery::putWithdrawn);
                        save(zone, old.withheld(head, context.nowMillis()));
                    } else if (!head.isLive(context.confirmedMillis())) {
                        save(zone, MirroredZone.deleted(old.grant(), Optional.of(head)));
                    } else if ((old.isActive() || old.isWithheld())
                            && old.packs().keySet().containsAll(head.packs())) {
                        promise(
                                head,
                                head.packs().stream().collect(Collectors.toMap(pack -> pack, old::chunksOf)),
                                Optional.empty(),
                                old.isActive() ? old.untilMillis() : MirroredZone.PERMANENT);
                    }
                });
        Optional<MirroredZone> next = table.get(zone);
        next.filter(it -> it.isActive() && context.accepts(head)).ifPresent(it -> newer.learn(head, it));
        return next.filter(it -> it.highest().equals(head)).isPresent();
    }

    /** Takes a verified chunk. Returns whether the store has it now. */
    boolean append(Bytes32 zone, ChunkId id, PackChunk chunk) {
        int chunks = table.get(zone)
                .filter(MirroredZone::isActive)
                .map(it -> it.chunksOf(id.pack()))
                .orElse(0);
        if (chunks == 0) {
            return false;
        }
        // Outside the lock, since the last chunk waits for the disk.
        packs.append(zone, id, chunk, chunks);
        synchronized (this) {
            progressAtMillis.replace(zone, context.steadyMillis());
            if (id.index() == 0 || id.index() == chunks - 1) {
                deleteUnpromised(zone);
                review(zone);
            }
        }
        return packs.storedChunks(zone, id.pack()) > id.index();
    }

    /** How long ago the zone last got a promise or a chunk. */
    synchronized long idleMillis(Bytes32 zone) {
        return context.steadyMillis() - progressAtMillis.computeIfAbsent(zone, _ -> context.steadyMillis());
    }

    /** Completes a version that has arrived, and deletes what is abandoned, replaced or expired. */
    synchronized Optional<MirroredZone> review(Bytes32 zone) {
        table.get(zone)
                .ifPresentOrElse(
                        old -> {
                            MirroredZone next = reviewed(zone, old);
                            if (!next.isActive() && mayForget(next)) {
                                remove(zone);
                            } else if (!next.equals(old)) {
                                save(zone, next);
                            }
                        },
                        () -> progressAtMillis.remove(zone));
        return table.get(zone);
    }

    /** A withdrawal is kept while there is room, since an owner may restore a backup of any age. */
    private boolean mayForget(MirroredZone zone) {
        return zone.head()
                .map(head -> context.isObsolete(head)
                        && !(head.isWithdrawn()
                                && isInvited(zone)
                                && ledger.of(zone.grant()).heads() < QuotaLedger.MAX_HEADS / 2))
                .orElse(true);
    }

    private MirroredZone reviewed(Bytes32 zone, MirroredZone old) {
        long now = context.confirmedMillis();
        MirroredZone next = old.withoutReplaced(now);
        if (!old.isActive()) {
            return next;
        }
        if (next.pending().filter(packs::hasAll).isPresent()) {
            next = next.completed(context.nowMillis());
        } else if (next.pending().isPresent() && idleMillis(zone) > Intervals.DAY) {
            next = next.abandoned();
        }
        Set<Bytes32> promised = next.packs().keySet();
        boolean live = Stream.concat(next.head().stream(), next.pending().stream())
                .anyMatch(it -> it.isLive(now) && promised.containsAll(it.packs()));
        // The newer head may be a thief's, so a ticket's zone keeps its packs and its key. A seed goes on trying to
        // catch up.
        boolean superseded =
                next.grant().equals(Grant.OPEN_ID) && next.pending().isEmpty() && newer.allowsDeletion(zone);
        return live && !superseded && now < next.untilMillis() ? next : MirroredZone.deleted(next.grant(), next.head());
    }

    /** Of its highest version. */
    public long missingBytes(MirroredZone zone) {
        ZoneHead head = zone.highest();
        return head.packs().stream()
                        .mapToLong(pack -> zone.chunksOf(pack)
                                - packs.storedChunks(head.zone().hash(), pack))
                        .sum()
                * PackChunk.BYTES;
    }

    /** @param purge delete its zones now; otherwise they stay until they expire */
    public synchronized void revoke(Grant grant, boolean purge) {
        grants.setQuota(grant, 0);
        if (purge) {
            table.values()
                    .filter(it -> it.grant().equals(grant.id()))
                    .map(it -> it.highest().zone().hash())
                    .toList()
                    .forEach(this::remove);
        }
        if (ledger.of(grant.id()).zones() == 0) {
            grants.remove(grant.id());
        }
    }

    public synchronized void remove(Bytes32 zone) {
        Optional<MirroredZone> old = table.get(zone);
        recovery.remove(zone);
        table.remove(zone);
        newer.review(zone, Optional.empty());
        old.ifPresent(it -> ledger.add(it, -1));
        progressAtMillis.remove(zone);
        packs.retain(zone, List.of());
        withheld.remove(zone);
    }

    private void save(Bytes32 zone, MirroredZone next) {
        Optional<MirroredZone> old = table.get(zone);
        if (!old.equals(Optional.of(next))) {
            table.put(zone, next);
            count(next);
            old.ifPresent(it -> ledger.add(it, -1));
            newer.review(zone, Optional.of(next));
            waiters.wake(zone);
            packs.retain(zone, next.packs().keySet());
            if (next.bytes() == 0) {
                recovery.remove(zone);
            }
        }
    }

    private void deleteUnpromised(Bytes32 zone) {
        packs.retain(zone, table.get(zone).map(it -> it.packs().keySet()).orElse(Set.of()));
    }
}
