package org.nonos.mesh.apps.hosting.service.browser;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/** The host names of sites on this node: keyed hashes, which nobody can guess. They are stored, so that bookmarks last. */
final class AliasTable {

    /** Longer than a petname, shorter than an address. */
    private static final int CHARS = 34;

    private static final Pattern ALIAS = Pattern.compile("[0-9a-f]{" + CHARS + "}");
    private static final int MAX_ALIASES = 4_096;
    private static final int EVICTED_AT_ONCE = MAX_ALIASES / 8;

    private record Row(String target, long usedOnDay) {

        @Override
        public String toString() {
            return "Row[]";
        }
    }

    private final RowTable<Row> rows;
    private final byte[] secret;
    private final LongSupplier clock;

    AliasTable(RowTable.Source tables, byte[] secret, LongSupplier clock) {
        this.rows = tables.open(
                "aliases",
                new RowFormat<>(
                        (row, out) -> out.text(row.target()).u63(row.usedOnDay()),
                        in -> new Row(in.text(RowFormat.MAX_LENGTH), in.u63())));
        this.secret = secret;
        this.clock = clock;
    }

    static boolean isAlias(String label) {
        return ALIAS.matcher(label).matches();
    }

    /** The alias is always the same for one target, also after it was evicted. */
    String aliasOf(SiteTarget target) {
        return Hashes.domain("site-alias", secret, target.identity().getBytes(UTF_8))
                .hex()
                .substring(0, CHARS);
    }

    /** Stores the target, and returns its alias. */
    synchronized String add(SiteTarget target) {
        String alias = aliasOf(target);
        Row row = new Row(target.secretText(), TimeUnit.MILLISECONDS.toDays(clock.getAsLong()));
        if (!rows.get(keyOf(alias)).equals(Optional.of(row))) {
            makeRoom();
            rows.put(keyOf(alias), row);
        }
        return alias;
    }

    /** The target's secret text. */
    Optional<String> find(String alias) {
        return rows.get(keyOf(alias)).map(Row::target);
    }

    private void makeRoom() {
        if (rows.keys().size() >= MAX_ALIASES) {
            rows.keys().stream()
                    .map(key -> Map.entry(key, rows.get(key).map(Row::usedOnDay).orElse(0L)))
                    .sorted(Map.Entry.comparingByValue())
                    .limit(EVICTED_AT_ONCE)
                    .forEach(oldest -> rows.remove(oldest.getKey()));
        }
    }

    private static Bytes32 keyOf(String alias) {
        return Hashes.sha256(alias.getBytes(UTF_8));
    }
}
