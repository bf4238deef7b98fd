package org.nonos.mesh.gateway.service.event;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.local.state.EventsRequest;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.retry.Backoff;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Moves the state layer's events into the journal. Each request names the position that the journal has stored, so no event is lost or
 * repeated when either side is killed.
 */
final class StateEventReader implements SmartLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(StateEventReader.class);
    private static final Backoff RETRIES = new Backoff(50, 1_000);

    private final LocalChannels channels;
    private final EventBus events;
    private volatile @Nullable Thread thread;

    StateEventReader(LocalChannels channels, EventBus events) {
        this.channels = channels;
        this.events = events;
    }

    @Override
    public void start() {
        thread = Thread.ofVirtual().name("mesh-gateway-state-events").start(this::run);
    }

    private void run() {
        long pauseMillis = RETRIES.firstMillis();
        try {
            while (!Thread.currentThread().isInterrupted()) {
                if (readOnce()) {
                    pauseMillis = RETRIES.firstMillis();
                } else {
                    Thread.sleep(pauseMillis);
                    pauseMillis = RETRIES.after(pauseMillis);
                }
            }
        } catch (InterruptedException _) {
            // The gateway is stopping.
        }
    }

    private boolean readOnce() throws InterruptedException {
        EventsRequest request = EventsRequest.newBuilder()
                .setStoredPosition(ByteString.copyFrom(events.statePosition()))
                .addAllUnstoredTypes(EventBus.KEPT_IN_MEMORY)
                .build();
        try {
            events.storeFromState(
                    StateGrpc.newBlockingStub(channels.to(Layer.STATE)).takeEvents(request));
            return true;
        } catch (StatusRuntimeException | ExecutionException e) {
            LOG.debug("The state layer's events cannot be stored now: {}", e.getMessage());
            return false;
        }
    }

    @Override
    public void stop() {
        Thread running = thread;
        thread = null;
        if (running != null) {
            running.interrupt();
        }
    }

    @Override
    public boolean isRunning() {
        return thread != null;
    }
}
