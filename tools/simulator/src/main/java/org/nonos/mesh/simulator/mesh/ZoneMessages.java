package org.nonos.mesh.simulator.mesh;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.nonos.mesh.apps.sharing.zone.message.ReplyCodec;
import org.nonos.mesh.apps.sharing.zone.message.RequestCodec;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.wire.Decoded;

/** Decodes equal messages once for all nodes of a run: verifying the heads in them would take a third of its time. */
final class ZoneMessages {

    private static final int MAX_MESSAGES = 2_048;

    /** Longer ones carry chunks. */
    private static final int MAX_BYTES = 1 << 16;

    private final Map<ByteBuffer, Decoded<ZoneRequest>> requests = new BoundedMap<>(MAX_MESSAGES);
    private final Map<ByteBuffer, Decoded<ZoneReply>> replies = new BoundedMap<>(MAX_MESSAGES);

    Optional<ZoneRequest> request(byte[] message) {
        return decode(message, requests, RequestCodec::decode);
    }

    Optional<ZoneReply> reply(byte[] message) {
        return decode(message, replies, ReplyCodec::decode);
    }

    private static <T> Optional<T> decode(
            byte[] message, Map<ByteBuffer, Decoded<T>> known, Function<byte[], Decoded<T>> codec) {
        return (message.length > MAX_BYTES
                        ? codec.apply(message)
                        : known.computeIfAbsent(ByteBuffer.wrap(message), _ -> codec.apply(message)))
                .asOptional();
    }
}
