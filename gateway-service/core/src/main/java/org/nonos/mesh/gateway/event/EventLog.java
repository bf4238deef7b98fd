package org.nonos.mesh.gateway.event;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.nonos.mesh.gateway.event.EventMessage.Ref;
import org.nonos.mesh.gateway.event.OperatorEventTable.KeptEvent;
import org.nonos.mesh.gateway.identity.HybridIdentity;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.EstablishedNodes;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/** The events that {@link OperatorEventTable} keeps, with their countersignatures, and on disk. One thread at a time. */
public final class EventLog {
    private static final int MAX_SEEN = 8_192;

    /** Rows of {@code heard at i64 | record}, by event id. */
    public interface Storage {
        /** All rows. */
        Map<Bytes32, byte[]> load();

        /** Adds or replaces one. */
        void put(Bytes32 id, byte[] row);

        /** Deletes one. */
        void delete(Bytes32 id);
    }

    private record Row(long heardAtMillis, EventRecord record) {}

    private final HybridIdentity own;
    private final Storage storage;
    private final OperatorEventTable table;
    private final Map<Bytes32, Row> rows = new LinkedHashMap<>();
    /** What was evicted or refused is not fetched again. */
    private final Set<Ref> seen = Collections.newSetFromMap(new NewestMap<>(MAX_SEEN));

    /** Reads and verifies what is stored; damaged rows are deleted, and come again from peers. */
    public EventLog(HybridIdentity own, Storage storage) {
        this.own = own;
        this.storage = storage;
        this.table = new OperatorEventTable(own.classical().nodeId());
        List<Row> stored = new ArrayList<>();
        storage.load().forEach((id, row) -> read(id, row).ifPresentOrElse(stored::add, () -> storage.delete(id)));
        stored.sort(Comparator.comparingLong(Row::heardAtMillis)
                .thenComparingLong(row -> row.record().event().atMillis()));
        for (Row row : stored) {
            table.add(row.record().event(), row.heardAtMillis());
            rows.put(row.record().ref().id(), row);
        }
    }

    private static Optional<Row> read(Bytes32 id, byte[] row) {
        return EventRecord.decode(Arrays.copyOfRange(row, Math.min(Long.BYTES, row.length), row.length))
                .asOptional()
                .filter(record -> record.ref().id().equals(id))
                .map(record -> new Row(ByteBuffer.wrap(row).getLong(), record));
    }

    /** Their events outlast a flood. */
    public void reserveFor(EstablishedNodes established) {
        table.reserveFor(established);
    }

    int rankOf(NodeId issuer) {
        return table.rankOf(issuer);
    }

    /** False if the issuer's key is pinned and has not signed it. */
    boolean isAuthentic(EventRecord record) {
        return own.expectedKey(record.event().issuer()).map(record::isSignedBy).orElse(true);
    }

    /** True if the event or its countersignature is new, and kept. */
    boolean add(EventRecord record, long wallMillis) {
        Ref ref = record.ref();
        boolean authentic = isAuthentic(record);
        // A false countersignature must not keep the true one out.
        if (authentic || !ref.countersigned()) {
            seen.add(ref);
        }
        if (!authentic || holds(ref)) {
            return false;
        }
        table.add(record.event(), wallMillis);
        Optional<KeptEvent> kept = newestFirst(wallMillis).stream()
                .filter(it ->
                        Arrays.equals(it.event().signature(), record.event().signature()))
                .findFirst();
        kept.ifPresent(it -> {
            rows.put(ref.id(), new Row(it.heardAtMillis(), new EventRecord(it.event(), record.countersignature())));
            storage.put(
                    ref.id(),
                    new ByteWriter()
                            .i64(it.heardAtMillis())
                            .bytes(record.encode())
                            .toArray());
        });
        return kept.isPresent();
    }

    private boolean holds(Ref ref) {
        return get(ref.id())
                .filter(it -> it.countersignature().isPresent() || !ref.countersigned())
                .isPresent();
    }

    boolean lacks(Ref ref) {
        return !holds(ref) && !seen.contains(ref) && !seen.contains(new Ref(ref.id(), true));
    }

    Optional<EventRecord> get(Bytes32 id) {
        return Optional.ofNullable(rows.get(id)).map(Row::record);
    }

    /** In the order of arrival. */
    List<Ref> refs(long wallMillis) {
        retain(table.newestFirst(wallMillis));
        return rows.entrySet().stream()
                .map(it -> new Ref(
                        it.getKey(), it.getValue().record().countersignature().isPresent()))
                .toList();
    }

    /** As {@link OperatorEventTable#newestFirst}. */
    public List<KeptEvent> newestFirst(long wallMillis) {
        List<KeptEvent> kept = table.newestFirst(wallMillis);
        retain(kept);
        return kept;
    }

    private void retain(List<KeptEvent> kept) {
        Set<OperatorEvent> events = kept.stream().map(KeptEvent::event).collect(Collectors.toSet());
        List<Bytes32> gone = rows.entrySet().stream()
                .filter(it -> !events.contains(it.getValue().record().event()))
                .map(Map.Entry::getKey)
                .toList();
        gone.forEach(rows::remove);
        gone.forEach(storage::delete);
    }

    /** Whether the key that is pinned for its issuer has signed it. */
    public boolean isPostQuantum(OperatorEvent event) {
        return get(EventRecord.idOf(event))
                .flatMap(record -> own.expectedKey(event.issuer()).filter(record::isSignedBy))
                .isPresent();
    }
}
