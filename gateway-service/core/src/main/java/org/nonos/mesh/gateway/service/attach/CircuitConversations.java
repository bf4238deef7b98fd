package org.nonos.mesh.gateway.service.attach;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.nonos.mesh.gateway.service.forwarding.ByteStream;
import org.nonos.mesh.gateway.service.forwarding.FramedStream;
import org.nonos.mesh.gateway.service.forwarding.SharedCircuits;
import org.nonos.mesh.gateway.service.forwarding.StreamFailure;
import org.nonos.mesh.local.gateway.CircuitFrame;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Layer;

/** Carries a few of discovery's frames to and from a node without a link, over a circuit. The two ends speak in turns. */
public final class CircuitConversations {
    /** What a stream asks for. */
    public static final String SERVICE = Layer.DISCOVERY.id();

    private static final int MOST_AT_ONCE = 16;
    private static final int MOST_TURNS = 6;
    private static final int MOST_FRAME_BYTES = 256;
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final SharedCircuits circuits;
    private final Attachments layers;
    private final Map<Long, BlockingQueue<CircuitFrame>> open = new ConcurrentHashMap<>();
    private final Semaphore places = new Semaphore(MOST_AT_ONCE);
    private final AtomicLong lastAccepted = new AtomicLong();

    public CircuitConversations(SharedCircuits circuits, Attachments layers) {
        this.circuits = circuits;
        this.layers = layers;
    }

    /** Does not block. */
    void say(CircuitFrame frame, Optional<NodeId> destination) {
        if (destination.isPresent()) {
            Thread.ofVirtual().name("mesh-gateway-conversation").start(() -> begin(frame, destination.get()));
        } else {
            Optional.ofNullable(open.get(frame.getConversation())).ifPresent(waiting -> waiting.offer(frame));
        }
    }

    private void begin(CircuitFrame first, NodeId destination) {
        try {
            // A circuit of its own, since this node names itself on it.
            converse(
                    first.getConversation(),
                    circuits.openNamed(destination, SERVICE, SERVICE, Set.of(), System.nanoTime() + PATIENCE_NANOS),
                    List.of(first));
        } catch (StreamFailure e) {
            // As if the other had said no.
        }
    }

    /** Blocks until the conversation is over. */
    public void accept(ByteStream stream) {
        converse(lastAccepted.decrementAndGet(), stream, List.of());
    }

    private void converse(long number, ByteStream stream, List<CircuitFrame> first) {
        if (!places.tryAcquire()) {
            stream.fail(EndReason.RESOURCE_LIMIT);
            return;
        }
        BlockingQueue<CircuitFrame> waiting = new ArrayBlockingQueue<>(1, false, first);
        open.put(number, waiting);
        try {
            takeTurns(number, new FramedStream(stream), waiting, first.size());
        } catch (StreamFailure e) {
            // The other end has no more to say.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            open.remove(number);
            places.release();
            stream.fail(EndReason.FAILED);
        }
    }

    private void takeTurns(long number, FramedStream stream, BlockingQueue<CircuitFrame> waiting, int firstTurn)
            throws StreamFailure, InterruptedException {
        long deadlineNanos = System.nanoTime() + PATIENCE_NANOS;
        for (int turn = firstTurn; turn <= MOST_TURNS; turn++) {
            if (turn % 2 == 0) {
                layers.circuitFrame(CircuitFrame.newBuilder()
                        .setConversation(number)
                        .setMessage(stream.exactly(1, deadlineNanos)[0] & 0xff)
                        .setPayload(ByteString.copyFrom(stream.frame(MOST_FRAME_BYTES, deadlineNanos)))
                        .build());
            } else {
                CircuitFrame own = waiting.poll(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
                if (own == null) {
                    return;
                }
                stream.write(new byte[] {(byte) own.getMessage()}, 0, 1);
                stream.sendFrame(own.getPayload().toByteArray());
            }
        }
    }
}
