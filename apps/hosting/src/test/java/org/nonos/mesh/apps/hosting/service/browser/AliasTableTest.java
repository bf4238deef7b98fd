package org.nonos.mesh.apps.hosting.service.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

class AliasTableTest implements RowTable.Source {

    private final Map<Bytes32, byte[]> disk = new ConcurrentHashMap<>();
    private final AtomicLong clock = new AtomicLong();

    @Override
    public <V> RowTable<V> open(String name, RowFormat<V> format) {
        return new RowTable<>() {
            @Override
            public Optional<V> get(Bytes32 key) {
                return Optional.ofNullable(disk.get(key)).map(ByteReader::new).map(format.reader());
            }

            @Override
            public void put(Bytes32 key, V value) {
                ByteWriter out = new ByteWriter();
                format.writer().accept(value, out);
                disk.put(key, out.toArray());
            }

            @Override
            public void remove(Bytes32 key) {
                disk.remove(key);
            }

            @Override
            public Set<Bytes32> keys() {
                return disk.keySet();
            }
        };
    }

    private AliasTable table(int secret) {
        return new AliasTable(this, new byte[] {(byte) secret}, clock::get);
    }

    private static SiteTarget site(int port) {
        return new SiteTarget.Service("a.mesh", port);
    }

    @Test
    void anAliasOutlastsARestartAndDiffersOnAnotherNode() {
        String alias = table(1).add(site(1));
        assertThat(table(1).find(alias)).contains("http://a.mesh:1");
        assertThat(alias).matches(AliasTable::isAlias).isNotIn(table(1).add(site(2)), table(2).add(site(1)));
    }

    @Test
    void aFullTableEvictsTheOldestWhichGetsItsAliasBack() {
        AliasTable table = table(1);
        String oldest = table.add(site(1));
        clock.set(Duration.ofDays(1).toMillis());
        IntStream.rangeClosed(2, 4_096).forEach(port -> table.add(site(port)));
        assertThat(disk).hasSize(4_096);
        table.add(site(4_097));
        assertThat(table.find(oldest)).isEmpty();
        assertThat(table.add(site(1))).isEqualTo(oldest);
    }
}
