package org.nonos.mesh.routing.topology;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.RollLine;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Which node has proved its key at which address. An entry outlasts its line on the roll, so a relay keeps its age over a break.
 *
 * <p>Durable as {@code node id 32 -> first check u63 | last check u63 | endpoint}, UTC milliseconds; the last is 0 if it failed.
 */
public final class ProvenAddresses {
    public static final String TABLE = "proven";

    private static final long RECHECK_MILLIS = 86_400_000;

    private final int limit;
    private final Map<NodeId, Checks> byNode = new HashMap<>();
    private final Consumer<Write> changes;

    private record Checks(Endpoint endpoint, long firstMillis, long lastMillis) {}

    ProvenAddresses(int limit, Consumer<Write> changes) {
        this.limit = limit;
        this.changes = changes;
    }

    /** A row that cannot be read is skipped. */
    void restore(byte[] key, byte[] value) {
        ByteReader in = new ByteReader(value);
        long firstMillis = in.u63();
        long lastMillis = in.u63();
        byte[] address = in.bytes(in.remaining());
        if (key.length == Bytes32.LENGTH && byNode.size() < limit) {
            in.finish(() -> address)
                    .then(Endpoint::decode)
                    .asOptional()
                    .ifPresent(endpoint -> byNode.put(NodeId.of(key), new Checks(endpoint, firstMillis, lastMillis)));
        }
    }

    private Optional<Checks> of(RollLine line) {
        return Optional.ofNullable(byNode.get(line.node()))
                .filter(checks -> checks.endpoint().equals(line.endpoint()));
    }

    /** 0 unless the line's address has passed its last check. */
    long sinceMillis(RollLine line) {
        return of(line).filter(checks -> checks.lastMillis() > 0)
                .map(Checks::firstMillis)
                .orElse(0L);
    }

    boolean isFresh(RollLine line, long nowMillis) {
        return of(line).filter(checks -> Math.abs(nowMillis - checks.lastMillis()) < RECHECK_MILLIS)
                .isPresent();
    }

    void passed(RollLine line, long nowMillis) {
        long atMillis = Math.max(1, nowMillis);
        if (byNode.size() >= limit && !byNode.containsKey(line.node())) {
            NodeId stalest = Collections.min(
                            byNode.entrySet(),
                            Comparator.comparingLong(it -> it.getValue().lastMillis()))
                    .getKey();
            byNode.remove(stalest);
            changes.accept(Write.delete(TABLE, stalest.toArray()));
        }
        put(
                line.node(),
                new Checks(line.endpoint(), of(line).map(Checks::firstMillis).orElse(atMillis), atMillis));
    }

    void failed(RollLine line) {
        of(line).ifPresent(checks -> put(line.node(), new Checks(line.endpoint(), checks.firstMillis(), 0)));
    }

    private void put(NodeId node, Checks checks) {
        byNode.put(node, checks);
        ByteWriter value = new ByteWriter()
                .u63(checks.firstMillis())
                .u63(checks.lastMillis())
                .bytes(checks.endpoint().encode());
        changes.accept(Write.put(TABLE, node.toArray(), value.toArray()));
    }
}
