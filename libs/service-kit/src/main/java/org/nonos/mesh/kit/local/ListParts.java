package org.nonos.mesh.kit.local;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Predicate;

/**
 * Carries a list that may exceed {@link LocalTransport#MAX_MESSAGE_BYTES} as a stream of messages of one type. Each message holds some
 * of the list's items, and merging them gives the whole answer. The .proto files mark such calls with "in parts".
 */
public final class ListParts {

    static final int PART_BYTES = 256 * 1024;

    /** The field by which the parts of a watched view say that another part follows. */
    private static final String MORE = "more";

    private ListParts() {}

    /**
     * Returns an observer that takes the whole answer, and sends it in parts as quickly as the caller reads them. It must be called
     * before the service's method returns.
     */
    public static <T extends Message> StreamObserver<T> sender(StreamObserver<T> answer) {
        ServerCallStreamObserver<T> call = (ServerCallStreamObserver<T>) answer;
        Sender<T> sender = new Sender<>(call);
        call.setOnReadyHandler(sender::drain);
        call.setOnCancelHandler(() -> {
            // Without a handler, answering a cancelled call would throw.
        });
        return sender;
    }

    /** Merges the parts that a blocking stub returns. A call that breaks off throws, so a partial list is never returned. */
    @SuppressWarnings("unchecked") // A message's builder builds that message's type.
    public static <T extends Message> T join(Iterator<T> parts) {
        T first = parts.next();
        if (!parts.hasNext()) {
            return first;
        }
        Message.Builder whole = first.toBuilder();
        parts.forEachRemaining(whole::mergeFrom);
        return (T) whole.build();
    }

    /** Returns an observer for one call of a watch, which passes on each view once its last part has arrived. */
    public static <T extends Message> StreamObserver<T> joiner(StreamObserver<T> views, Predicate<T> more) {
        List<T> parts = new ArrayList<>();
        return new StreamObserver<>() {
            @Override
            public void onNext(T part) {
                parts.add(part);
                if (!more.test(part)) {
                    T view = join(parts.iterator());
                    parts.clear();
                    views.onNext(view);
                }
            }

            @Override
            public void onError(Throwable error) {
                views.onError(error);
            }

            @Override
            public void onCompleted() {
                views.onCompleted();
            }
        };
    }

    /** Splits a watched view for {@link #joiner}. A view whose type has no field {@code more} stays whole. */
    @SuppressWarnings("unchecked") // A message's builder builds that message's type.
    static <T extends Message> List<T> splitView(T view) {
        FieldDescriptor more =
                isSmall(view) ? null : view.getDescriptorForType().findFieldByName(MORE);
        if (more == null) {
            return List.of(view);
        }
        List<T> parts = split(view);
        for (int i = 0; i < parts.size() - 1; i++) {
            parts.set(i, (T) parts.get(i).toBuilder().setField(more, true).build());
        }
        return parts;
    }

    private static boolean isSmall(Message message) {
        return message.getSerializedSize() <= PART_BYTES;
    }

    /** The parts share their items with the whole, so they take little memory until they are sent. */
    @SuppressWarnings("unchecked") // A message's builder builds that message's type.
    private static <T extends Message> List<T> split(T whole) {
        List<T> parts = new ArrayList<>();
        Message.Builder part = whole.newBuilderForType();
        int bytes = 0;
        for (Map.Entry<FieldDescriptor, Object> field : whole.getAllFields().entrySet()) {
            if (!(field.getValue() instanceof List<?> items)) {
                part.setField(field.getKey(), field.getValue());
                continue;
            }
            for (Object item : items) {
                if (bytes >= PART_BYTES) {
                    parts.add((T) part.build());
                    part = whole.newBuilderForType();
                    bytes = 0;
                }
                part.addRepeatedField(field.getKey(), item);
                bytes += sizeOf(item);
            }
        }
        parts.add((T) part.build());
        return parts;
    }

    private static int sizeOf(Object item) {
        return switch (item) {
            case Message message -> CodedOutputStream.computeMessageSizeNoTag(message);
            case ByteString bytes -> CodedOutputStream.computeBytesSizeNoTag(bytes);
            case String text -> CodedOutputStream.computeStringSizeNoTag(text);
            default -> Long.BYTES;
        };
    }

    /** Holds the parts that the caller has no room for yet. */
    private static final class Sender<T extends Message> implements StreamObserver<T> {

        private final ServerCallStreamObserver<T> call;
        private final Queue<T> waiting = new ArrayDeque<>();
        private boolean completesAfterLast;

        Sender(ServerCallStreamObserver<T> call) {
            this.call = call;
        }

        @Override
        public synchronized void onNext(T whole) {
            if (isSmall(whole)) {
                call.onNext(whole);
            } else {
                waiting.addAll(split(whole));
            }
        }

        @Override
        public synchronized void onError(Throwable error) {
            waiting.clear();
            call.onError(error);
        }

        @Override
        public synchronized void onCompleted() {
            completesAfterLast = true;
            drain();
        }

        synchronized void drain() {
            while (!waiting.isEmpty() && call.isReady()) {
                call.onNext(waiting.remove());
            }
            if (waiting.isEmpty() && completesAfterLast) {
                completesAfterLast = false;
                call.onCompleted();
            }
        }
    }
}
