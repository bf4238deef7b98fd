package org.nonos.mesh.install;

import java.time.Duration;
import java.util.List;

/**
 * Decides how long a replaced release stays. A program in another container may run from it without the follow being able to see that, so
 * old releases stay for as long as they are cheap.
 *
 * @param releaseBytes is the size of the installed release
 */
record Retention(long nowMillis, long releaseBytes, long usableBytes, long diskBytes) {

    static final int MAX_RELEASES = 100;
    static final long BUDGET_BYTES = 1L << 30;

    /** Beyond the budget, a release still stays for this long, unless nine tenths of the disk are in use. */
    static final long GRACE_MILLIS = Duration.ofDays(1).toMillis();

    /**
     * Records a release's time at the output path.
     *
     * @param ownBytes is the room that it does not share with its successor
     */
    record Term(long fromMillis, long untilMillis, long ownBytes) {}

    /** Returns how many releases stay, counted from the newest. */
    int countStaying(List<Term> newestFirst) {
        int staying = Math.min(newestFirst.size(), MAX_RELEASES);
        long bytes =
                newestFirst.stream().limit(staying).mapToLong(Term::ownBytes).sum();
        long freeBytes = usableBytes
                + newestFirst.stream().skip(staying).mapToLong(Term::ownBytes).sum();
        // The node may need room on the same disk for the next capsule, and so do other programs.
        long neededBytes = 2 * releaseBytes + Math.min(BUDGET_BYTES, diskBytes / 2);
        for (; staying > 0; staying--) {
            Term oldest = newestFirst.get(staying - 1);
            boolean spared = nowMillis - oldest.untilMillis() < GRACE_MILLIS && freeBytes >= diskBytes / 10;
            if (freeBytes >= neededBytes && (bytes <= Math.max(BUDGET_BYTES, releaseBytes) || spared)) {
                break;
            }
            bytes -= oldest.ownBytes();
            freeBytes += oldest.ownBytes();
        }
        return staying;
    }
}
