package org.nonos.mesh.gateway.event;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/** Linked gateways exchange operator events with these messages. {@code docs/spec/events.md} has their layout. */
public sealed interface EventMessage {
    int MAX_BYTES = 120 * 1024;
    int MAX_SPANS = 512;
    int MAX_BATCHES = 32;

    /** Names the batches of a feed from one number to another, including both. */
    record Span(FeedId feed, long first, long last) {
        ByteWriter writeTo(ByteWriter out) {
            return feed.writeTo(out).u32(first).u32(last);
        }

        static Span read(ByteReader in) {
            Span span = new Span(FeedId.read(in), in.u32(), in.u32());
            if (span.first == 0 || span.first > span.last || span.feed.run() == FeedId.LOCAL_RUN) {
                in.fail("bad-span", "a span names batches that can be sent");
            }
            return span;
        }
    }

    /** A batch that is not verified yet, with the time for which it has been in the mesh. */
    record Aged(long ageSeconds, byte[] encoded) {}

    /** Carries a hash of the highest batch number of each feed that the sender keeps. */
    record Summary(Bytes32 digest) implements EventMessage {}

    /** Offers batches that the sender keeps. */
    record Have(List<Span> spans) implements EventMessage {}

    /** Names feeds of which the sender has evicted every batch. */
    record Gone(List<Span> spans) implements EventMessage {}

    record Want(Span span) implements EventMessage {}

    /** Answers a {@link Want} with all batches that the sender keeps of the span, which may end earlier than the wanted one. */
    record Batches(Span span, List<Aged> batches) implements EventMessage {}

    /** Returns the payload of a frame. */
    default byte[] encode() {
        ByteWriter out = new ByteWriter();
        switch (this) {
            case Summary(Bytes32 digest) -> out.u8(5).bytes32(digest);
            case Have(List<Span> spans) -> {
                out.u8(6);
                spans.forEach(span -> span.writeTo(out));
            }
            case Gone(List<Span> spans) -> {
                out.u8(9);
                spans.forEach(span -> span.writeTo(out));
            }
            case Want(Span span) -> span.writeTo(out.u8(7));
            case Batches(Span span, List<Aged> batches) -> {
                span.writeTo(out.u8(8));
                batches.forEach(it -> out.u32(it.ageSeconds()).var(it.encoded()));
            }
        }
        return out.toArray();
    }

    static Decoded<EventMessage> decode(byte[] bytes) {
        if (bytes.length > MAX_BYTES) {
            return Decoded.refused("message-too-long", bytes.length + " bytes, at most " + MAX_BYTES);
        }
        ByteReader in = new ByteReader(bytes);
        EventMessage message = switch (in.u8()) {
            case 5 -> new Summary(in.bytes32());
            case 6 -> new Have(rest(in, MAX_SPANS, Span::read));
            case 7 -> new Want(Span.read(in));
            case 8 ->
                new Batches(
                        Span.read(in), rest(in, MAX_BATCHES, it -> new Aged(it.u32(), it.var(EventBatch.MAX_BYTES))));
            case 9 -> new Gone(rest(in, MAX_SPANS, Span::read));
            default -> null;
        };
        return message == null
                ? Decoded.refused("unknown-message", "no message about events")
                : in.finish(() -> message);
    }

    private static <T> List<T> rest(ByteReader in, int max, Function<ByteReader, T> read) {
        List<T> items = new ArrayList<>();
        while (in.remaining() > 0 && !in.failed() && items.size() < max) {
            items.add(read.apply(in));
        }
        return items;
    }
}
