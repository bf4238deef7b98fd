package org.nonos.mesh.apps.sharing.zone.mirror;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.wire.Bytes32;

/** The tickets whose zones may be served to browsers, and the traffic that each has caused in this calendar month (UTC). */
public final class WebBudgets {
    /** @param month counted from the year 0 */
    public record Budget(long monthlyBytes, long month, long sentBytes) {
        public boolean isSpent() {
            return sentBytes >= monthlyBytes;
        }
    }

    private static final RowFormat<Budget> FORMAT = new RowFormat<>(
            (it, out) -> out.u63(it.monthlyBytes()).u63(it.month()).u63(it.sentBytes()),
            in -> new Budget(in.u63(), in.u63(), in.u63()));

    private final ZoneContext context;
    private final GrantTable grants;
    private final RowTable<Budget> table;
    private final Map<Bytes32, Budget> budgets = new ConcurrentHashMap<>();

    WebBudgets(ZoneContext context, RowTable.Source tables, GrantTable grants) {
        this.context = context;
        this.grants = grants;
        this.table = tables.open("web-budgets", FORMAT);
        table.keys().forEach(grant -> table.get(grant).ifPresent(it -> budgets.put(grant, it)));
    }

    /** Empty unless the ticket is valid and allowed on the web. */
    public Optional<Budget> of(Bytes32 grant) {
        return Optional.ofNullable(budgets.get(grant))
                .filter(it -> it.monthlyBytes() > 0
                        && grants.find(grant).map(Grant::quotaBytes).orElse(0L) > 0)
                .map(it -> plus(it, 0));
    }

    public long countSpent() {
        return budgets.keySet().stream()
                .flatMap(grant -> of(grant).stream())
                .filter(Budget::isSpent)
                .count();
    }

    synchronized void set(Bytes32 grant, long monthlyBytes) {
        Budget old = plus(budgets.getOrDefault(grant, new Budget(0, 0, 0)), 0);
        Budget next = new Budget(monthlyBytes, old.month(), old.sentBytes());
        table.put(grant, next);
        budgets.put(grant, next);
    }

    /** In memory, until the next {@link #save}. */
    void charge(Bytes32 grant, long bytes) {
        budgets.computeIfPresent(grant, (_, it) -> plus(it, bytes));
    }

    synchronized void save() {
        budgets.forEach((grant, budget) -> {
            if (grants.find(grant).isEmpty()) {
                table.remove(grant);
                budgets.remove(grant);
            } else if (!table.get(grant).equals(Optional.of(budget))) {
                table.put(grant, budget);
            }
        });
    }

    private Budget plus(Budget old, long bytes) {
        long month =
                Instant.ofEpochMilli(context.nowMillis()).atZone(ZoneOffset.UTC).getLong(ChronoField.PROLEPTIC_MONTH);
        return new Budget(old.monthlyBytes(), month, bytes + (month == old.month() ? old.sentBytes() : 0));
    }
}
