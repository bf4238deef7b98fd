package org.nonos.mesh.apps.sharing.zone.mirror;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.store.PackStore;
import org.nonos.mesh.protocol.wire.Bytes32;

/** What is promised under each grant, and whether more fits. Nothing promised is evicted. */
public final class QuotaLedger {
    private static final int MAX_ZONES = 1_024;

    /** With the heads of deleted zones. */
    static final int MAX_HEADS = 4 * MAX_ZONES;

    private static final int MAX_PACKS = 256;

    /** 256 MiB: the largest version that strangers may store. */
    public static final int MAX_OPEN_CHUNKS = 4_096;

    /** Strangers need at least so many days to fill the quota. */
    private static final int DAYS_TO_FILL = 10;

    /** Of one grant, or of all. */
    public record Usage(long bytes, int zones, int heads) {
        private static final Usage NONE = new Usage(0, 0, 0);

        private Usage plus(Usage other) {
            return new Usage(bytes + other.bytes, zones + other.zones, heads + other.heads);
        }
    }

    private final ZoneContext context;
    private final PackStore packs;
    private final GrantTable grants;
    private final Map<Bytes32, Usage> byGrant = new ConcurrentHashMap<>();

    /** What strangers have added lately; it drains at the daily allowance. */
    private double intakeBytes;

    private long intakeAtMillis;

    QuotaLedger(ZoneContext context, PackStore packs, GrantTable grants) {
        this.grants = grants;
        this.context = context;
        this.packs = packs;
        this.intakeAtMillis = context.steadyMillis();
    }

    public Usage of(Bytes32 grant) {
        return byGrant.getOrDefault(grant, Usage.NONE);
    }

    public Usage total() {
        return byGrant.values().stream().reduce(Usage.NONE, Usage::plus);
    }

    /** @param sign 1 for a zone that is stored, -1 for one that is replaced or removed */
    void add(MirroredZone zone, int sign) {
        byGrant.merge(zone.grant(), new Usage(sign * zone.bytes(), zone.isActive() ? sign : 0, sign), Usage::plus);
        byGrant.remove(zone.grant(), Usage.NONE);
    }

    /** What the disk has left once everything that is promised has arrived. */
    long unpromisedBytes() {
        return packs.freeBytes() - Math.max(0, total().bytes() - packs.usedBytes());
    }

    /**
     * Returns whether the grant or the disk lacks the room. If neither does, it returns nothing and charges the strangers' daily
     * allowance. The caller holds the store's lock.
     */
    Optional<ZoneReply.Refusal> refusal(Grant grant, Optional<MirroredZone> old, MirroredZone next) {
        Optional<MirroredZone> counted = old.filter(it -> it.grant().equals(grant.id()));
        Usage usage = of(grant.id());
        boolean stranger = grant.kind() == Grant.Kind.OPEN;
        long addedBytes =
                Math.max(0, next.bytes() - counted.map(MirroredZone::bytes).orElse(0L));
        boolean granted = fits(addedBytes, grant.quotaBytes() - usage.bytes())
                && (counted.isPresent() || usage.heads() < MAX_HEADS)
                && (counted.filter(MirroredZone::isActive).isPresent() || usage.zones() < MAX_ZONES)
                && next.packs().size() <= MAX_PACKS
                && (!stranger || allowsStranger(grant, next, addedBytes));
        if (!granted) {
            return Optional.of(ZoneReply.Refusal.FULL);
        }
        // A zone that changes its grant is on the disk already.
        long freeBytes = unpromisedBytes();
        if (!fits(next.bytes() - old.map(MirroredZone::bytes).orElse(0L), freeBytes)) {
            return Optional.of(ZoneReply.Refusal.STORAGE_FAILED);
        }
        if (stranger && !fits(addedBytes, roomForStrangers(freeBytes))) {
            return Optional.of(ZoneReply.Refusal.FULL);
        }
        intakeBytes += stranger ? addedBytes : 0;
        return Optional.empty();
    }

    private static boolean fits(long addedBytes, long roomBytes) {
        return addedBytes <= Math.max(0, roomBytes);
    }

    /** On a small disk, strangers leave what tickets may still bring, up to half of the room that they could have. */
    private long roomForStrangers(long freeBytes) {
        double invitedBytes = grants.all().stream()
                .filter(it -> it.kind() == Grant.Kind.TICKET)
                .mapToDouble(
                        it -> (double) Math.max(0, it.quotaBytes() - of(it.id()).bytes()))
                .sum();
        return freeBytes
                - Math.min(
                        (long) invitedBytes, freeBytes / 2 + of(Grant.OPEN_ID).bytes() / 2);
    }

    private boolean allowsStranger(Grant grant, MirroredZone next, long addedBytes) {
        double dailyBytes = (double) grant.quotaBytes() / DAYS_TO_FILL;
        long now = context.steadyMillis();
        intakeBytes = Math.clamp(intakeBytes - dailyBytes * (now - intakeAtMillis) / Intervals.DAY, 0, dailyBytes);
        intakeAtMillis = now;
        return next.highest().packs().stream().mapToInt(next::chunksOf).sum() <= MAX_OPEN_CHUNKS
                && intakeBytes + addedBytes <= dailyBytes;
    }
}
