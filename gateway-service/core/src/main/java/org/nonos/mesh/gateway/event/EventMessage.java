package org.nonos.mesh.gateway.event;

import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/** What linked gateways say about operator events: {@code type u8 | body}. Layout: {@code docs/spec/gossip.md}. */
public sealed interface EventMessage {
    int MAX_BYTES = 1 + OperatorEventTable.MAX_EVENTS * (Bytes32.LENGTH + 1);

    /** Names one form of an event. */
    record Ref(Bytes32 id, boolean countersigned) {}

    /** A hash of all that the sender keeps. */
    record Summary(Bytes32 digest) implements EventMessage {}

    /** Events that the sender keeps. */
    record Have(List<Ref> refs) implements EventMessage {}

    /** Asks for one. */
    record Want(Bytes32 id) implements EventMessage {}

    /** An encoded {@link EventRecord}, not verified yet. */
    record Item(Bytes32 id, byte[] encoded) implements EventMessage {}

    /** The payload of a frame. */
    default byte[] encode() {
        ByteWriter out = new ByteWriter();
        switch (this) {
            case Summary(Bytes32 digest) -> out.u8(1).bytes32(digest);
            case Have(List<Ref> refs) -> {
                out.u8(2);
                refs.forEach(ref -> out.bytes32(ref.id()).u8(ref.countersigned() ? 1 : 0));
            }
            case Want(Bytes32 id) -> out.u8(3).bytes32(id);
            case Item(Bytes32 id, byte[] encoded) -> out.u8(4).bytes32(id).bytes(encoded);
        }
        return out.toArray();
    }

    /** From a peer. */
    static Decoded<EventMessage> decode(byte[] bytes) {
        if (bytes.length > MAX_BYTES) {
            return Decoded.refused("message-too-long", bytes.length + " bytes, at most " + MAX_BYTES);
        }
        ByteReader in = new ByteReader(bytes);
        EventMessage message = switch (in.u8()) {
            case 1 -> new Summary(in.bytes32());
            case 2 -> new Have(refs(in));
            case 3 -> new Want(in.bytes32());
            case 4 -> new Item(in.bytes32(), in.bytes(in.remaining()));
            default -> null;
        };
        return message == null
                ? Decoded.refused("unknown-message", "no message about events")
                : in.finish(() -> message);
    }

    private static List<Ref> refs(ByteReader in) {
        List<Ref> refs = new ArrayList<>();
        while (in.remaining() > 0 && !in.failed()) {
            refs.add(new Ref(in.bytes32(), in.flag()));
        }
        return refs;
    }
}
