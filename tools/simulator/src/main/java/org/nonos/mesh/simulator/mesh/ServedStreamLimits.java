package org.nonos.mesh.simulator.mesh;

import java.util.HashMap;
import java.util.Map;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.protocol.retry.DrainTime;
import org.nonos.mesh.state.api.Limits;
import org.nonos.mesh.state.message.StreamCodec;
import org.nonos.mesh.state.message.StreamMessage;

/** Limits the number and the idle time of the streams that a node's state layer serves, as the state service does. */
final class ServedStreamLimits {

    /** This is the default of {@code mesh.state.serve-idle-millis}. */
    private static final long IDLE_MILLIS = 30_000;

    private static final int BUFFERED_ANSWERS = 16;

    private final SimulatedNode node;
    private final Map<Long, Long> lastRequestMillis = new HashMap<>();

    ServedStreamLimits(SimulatedNode node) {
        this.node = node;
    }

    /** Returns the listener for a new stream. The server hears nothing of a stream that is refused. */
    SimulatedStream.Listener admit(long stream, SimulatedStream.Listener server) {
        if (lastRequestMillis.size() >= Limits.defaults().maxServedStreams()) {
            node.after(0, () -> end(stream, EndReason.RESOURCE_LIMIT));
            return SimulatedStream.Listener.of(_ -> {});
        }
        lastRequestMillis.put(stream, node.clocks().steadyMillis());
        DrainTime drain = new DrainTime(IDLE_MILLIS, BUFFERED_ANSWERS * StreamCodec.MAX_BYTES);
        SimulatedStream.Listener admitted = new SimulatedStream.Listener() {
            @Override
            public void message(byte[] message) {
                lastRequestMillis.replace(stream, node.clocks().steadyMillis());
                if (StreamCodec.decode(message)
                        .asOptional()
                        .filter(ServedStreamLimits::getsFullAnswer)
                        .isPresent()) {
                    drain.wrote(StreamCodec.MAX_BYTES, node.clocks().steadyMillis());
                }
                server.message(message);
            }

            @Override
            public void ended(String reason) {
                lastRequestMillis.remove(stream);
                server.ended(reason);
            }
        };
        endWhenIdle(stream, drain, admitted);
        return admitted;
    }

    private static boolean getsFullAnswer(StreamMessage request) {
        return request instanceof StreamMessage.GetShard
                || request instanceof StreamMessage.GetPadding
                || request instanceof StreamMessage.GetIndex;
    }

    private void endWhenIdle(long stream, DrainTime drain, SimulatedStream.Listener listener) {
        Long lastMillis = lastRequestMillis.get(stream);
        if (lastMillis == null) {
            return;
        }
        long leftMillis = drain.deadlineMillis(lastMillis) - node.clocks().steadyMillis();
        if (leftMillis > 0) {
            node.after(1_000 * leftMillis, () -> endWhenIdle(stream, drain, listener));
        } else {
            end(stream, EndReason.TIMEOUT);
            listener.ended("the stream was idle for too long");
        }
    }

    private void end(long stream, EndReason reason) {
        node.program().plane().with(stream).ifPresent(it -> it.end(reason));
    }
}
