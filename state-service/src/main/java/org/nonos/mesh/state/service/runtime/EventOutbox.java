package org.nonos.mesh.state.service.runtime;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.local.gateway.OperatorEvent;
import org.nonos.mesh.local.state.StoredEvents;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/**
 * Keeps events until the gateway has them in its journal. An event is written in the transaction of the change that it reports, so a
 * killed node loses none.
 *
 * <p>A row's key is {@code number i64 | run i64}. The random run keeps a restored store from mistaking the gateway's position for its own.
 */
public final class EventOutbox {
    private static final String TABLE = "events";
    private static final int PAGE_ROWS = 512;
    private static final OperatorEvent GAP =
            OperatorEvent.newBuilder().setType("gap").build();

    private final Store store;
    private final int maxRows;
    private final long run;
    private volatile Set<String> unstoredTypes = Set.of();
    private long lastNumber;
    private int rows;
    private boolean overflowed;
    private @Nullable StreamObserver<StoredEvents> waiting;

    EventOutbox(Store store, int maxRows, long run) {
        this.store = store;
        this.maxRows = maxRows;
        this.run = run;
        store.scan(TABLE, (key, _) -> {
            rows++;
            lastNumber = new ByteReader(key).i64();
        });
    }

    /** Takes the gateway's list of the types that are not worth a write. Until then, all types are stored. */
    public void skip(List<String> types) {
        unstoredTypes = Set.copyOf(types);
    }

    boolean stores(String type) {
        return !unstoredTypes.contains(type);
    }

    /** Returns the write that keeps the event. A full outbox keeps one gap in the place of all further events. */
    synchronized List<Write> keep(OperatorEvent event) {
        boolean full = rows >= maxRows;
        if (full && overflowed) {
            return List.of();
        }
        overflowed = full;
        rows++;
        OperatorEvent kept = full ? GAP : event;
        return List.of(
                Write.put(TABLE, new ByteWriter().i64(++lastNumber).i64(run).toArray(), kept.toByteArray()));
    }

    /** Tells the gateway's readers that a damaged store may have lost events that waited here. */
    void keepGap() {
        store.commit(keep(GAP));
    }

    static boolean hasEvent(List<Write> writes) {
        return writes.stream().anyMatch(write -> write.table().equals(TABLE));
    }

    /** Deletes the events up to that position, and answers with the next ones as soon as there are some. */
    public void take(byte[] storedPosition, StreamObserver<StoredEvents> answer) {
        List<Store.Entry> page = store.page(TABLE, new byte[0], PAGE_ROWS);
        int stored = IntStream.range(0, page.size())
                        .filter(i -> Arrays.equals(page.get(i).key(), storedPosition))
                        .findFirst()
                        .orElse(-1)
                + 1;
        store.commitUnsynced(page.subList(0, stored).stream()
                .map(row -> Write.delete(TABLE, row.key()))
                .toList());
        synchronized (this) {
            rows -= stored;
            abort("Another call has asked for the events.");
            waiting = answer;
        }
        answerWaiting();
    }

    /** Ends the call that waits for events, if there is one. The gateway then asks again. */
    synchronized void abort(String reason) {
        if (waiting != null) {
            waiting.onError(Status.ABORTED.withDescription(reason).asRuntimeException());
            waiting = null;
        }
    }

    /** Call this after events have been committed. */
    synchronized void answerWaiting() {
        StreamObserver<StoredEvents> answer = waiting;
        List<Store.Entry> page = answer == null ? List.of() : store.page(TABLE, new byte[0], PAGE_ROWS);
        if (answer != null && !page.isEmpty()) {
            waiting = null;
            answer.onNext(StoredEvents.newBuilder()
                    .addAllEvents(page.stream().map(EventOutbox::parse).toList())
                    .setPosition(ByteString.copyFrom(page.getLast().key()))
                    .build());
            answer.onCompleted();
        }
    }

    private static OperatorEvent parse(Store.Entry row) {
        try {
            return OperatorEvent.parseFrom(row.value());
        } catch (InvalidProtocolBufferException _) {
            return GAP;
        }
    }
}
