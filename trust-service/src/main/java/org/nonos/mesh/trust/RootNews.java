package org.nonos.mesh.trust;

/** Tells the root over all evidence when it has changed, but rarely in a large mesh, where it always has. */
final class RootNews {

    private static final long INTERVAL_MILLIS = 5_000;

    private final EvidenceSet evidence;
    private final Pace pace;
    private long toldChanges = -1;
    private long toldAtMillis = Long.MIN_VALUE / 2;

    RootNews(EvidenceSet evidence, Pace pace) {
        this.evidence = evidence;
        this.pace = pace;
    }

    long nextMillis() {
        return evidence.changes() == toldChanges
                ? Long.MAX_VALUE
                : toldAtMillis + (pace.isSmall() ? INTERVAL_MILLIS : pace.batchMillis());
    }

    void tick(long steadyMillis, Step out) {
        if (steadyMillis >= nextMillis()) {
            toldChanges = evidence.changes();
            toldAtMillis = steadyMillis;
            out.add(new TrustEffect.AdvertiseRoot(evidence.root()));
        }
    }
}
