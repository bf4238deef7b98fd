package org.nonos.mesh.gateway.event;

import org.nonos.mesh.protocol.core.Rows;
import org.nonos.mesh.protocol.core.Write;

/**
 * Compares the core's memory with the store once after each damage. The comparison waits for one commit, because a batch that is not
 * written yet would look like a lost one.
 */
final class JournalRepair {
    /** Its one row holds the time of the damage after which the journal was last repaired. */
    private static final String TABLE = "repaired";

    private static final byte[] KEY = {0};

    private final Rows rows;
    private final Journal journal;
    private final BatchTable table;
    private long damagedAtMillis;

    JournalRepair(Rows rows, Journal journal, BatchTable table) {
        this.rows = rows;
        this.journal = journal;
        this.table = table;
        this.damagedAtMillis = rows.get(TABLE, KEY).map(Journal::idOf).orElse(0L);
    }

    /** @param foundAtMillis is when the store was last found damaged, or 0 */
    void notice(long foundAtMillis, Step step) {
        journal.damagedAt(foundAtMillis);
        if (foundAtMillis > 0 && foundAtMillis != damagedAtMillis) {
            damagedAtMillis = foundAtMillis;
            step.effects().add(new EventEffect.RepairSoon(new EventInput.Repair(foundAtMillis, journal.lastId())));
        }
    }

    void run(EventInput.Repair repair, Step step) {
        journal.repair();
        table.repair(rows, repair.committedId(), step.writes());
        step.writes().add(Write.put(TABLE, KEY, Journal.keyOf(repair.damagedAtMillis())));
    }

    /** Returns whether a batch may have been lost from the middle of a feed, which the usual summary would not show to peers. */
    boolean lacksBatches() {
        return damagedAtMillis > 0 && table.hasHoles();
    }
}
