package org.nonos.mesh.gateway.zone.mirror;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.nonos.mesh.gateway.zone.Intervals;
import org.nonos.mesh.gateway.zone.ZoneContext;
import org.nonos.mesh.gateway.zone.store.PackStore;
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

    /** Charges the daily allowance if it admits. The caller holds the store's lock. */
    boolean admits(Grant grant, Optional<MirroredZone> old, MirroredZone next) {
        Optional<MirroredZone> counted = old.filter(it -> it.grant().equals(grant.id()));
        Usage usage = of(grant.id());
        long addedBytes = next.bytes() - counted.map(MirroredZone::bytes).orElse(0L);
        long unwrittenBytes = Math.max(0, total().bytes() - packs.usedBytes());
        return (addedBytes <= 0
                        || addedBytes
                                <= Math.min(
                                        grant.quotaBytes() - usage.bytes(),
                                        roomFor(grant, packs.freeBytes() - unwrittenBytes)))
                && (counted.isPresent() || usage.heads() < MAX_HEADS)
                && (counted.filter(MirroredZone::isActive).isPresent() || usage.zones() < MAX_ZONES)
                && next.packs().size() <= MAX_PACKS
                && (grant.kind() != Grant.Kind.OPEN || admitsStranger(grant, next, Math.max(0, addedBytes)));
    }

    /** On a small disk, strangers leave what tickets may still bring, up to half of the room that they could have. */
    private long roomFor(Grant grant, long freeBytes) {
        if (grant.kind() != Grant.Kind.OPEN) {
            return freeBytes;
        }
        double invitedBytes = grants.all().stream()
                .filter(it -> it.kind() == Grant.Kind.TICKET)
                .mapToDouble(
                        it -> (double) Math.max(0, it.quotaBytes() - of(it.id()).bytes()))
                .sum();
        return freeBytes
                - Math.min((long) invitedBytes, freeBytes / 2 + of(grant.id()).bytes() / 2);
    }

    private boolean admitsStranger(Grant grant, MirroredZone next, long addedBytes) {
        double dailyBytes = (double) grant.quotaBytes() / DAYS_TO_FILL;
        long now = context.steadyMillis();
        intakeBytes = Math.clamp(intakeBytes - dailyBytes * (now - intakeAtMillis) / Intervals.DAY, 0, dailyBytes);
        intakeAtMillis = now;
        boolean admitted =
                next.highest().packs().stream().mapToInt(next::chunksOf).sum() <= MAX_OPEN_CHUNKS
                        && intakeBytes + addedBytes <= dailyBytes;
        intakeBytes += admitted ? addedBytes : 0;
        return admitted;
    }
}
