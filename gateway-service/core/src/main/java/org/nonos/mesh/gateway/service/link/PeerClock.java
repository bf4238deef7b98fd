package org.nonos.mesh.gateway.service.link;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.nonos.mesh.gateway.link.ClockVote;
import org.nonos.mesh.protocol.layer.Frame;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.link.LinkMessage;

/** How one peer's time of day compares with this machine's: asked for every few minutes, and half the round trip added. */
final class PeerClock {

    private static final long AGAIN_MILLIS = 600_000;
    private static final long RETRY_MILLIS = 5_000;

    /** A slower answer says too little. */
    private static final long MOST_TRIP_MILLIS = 4_000;

    private final LinkNode node;
    private long askedAtMillis;
    private long dueAtMillis = Long.MIN_VALUE;
    private long waitMillis = RETRY_MILLIS;
    private boolean asking;
    private Optional<Long> aheadMillis = Optional.empty();

    PeerClock(LinkNode node) {
        this.node = node;
    }

    /** Only one question is open at a time. */
    synchronized Optional<Frame> question() {
        if (asking || node.now() < dueAtMillis) {
            return Optional.empty();
        }
        asking = true;
        askedAtMillis = node.now();
        return Optional.of(new Frame(Layer.GATEWAY, LinkMessage.CLOCK_ASK.wireNumber(), new byte[0]));
    }

    /** {@code machine's time i64 | correction i32}, in milliseconds. */
    Frame answer() {
        return new Frame(
                Layer.GATEWAY,
                LinkMessage.CLOCK.wireNumber(),
                ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                        .putLong(node.wallMillis())
                        .putInt((int) node.clockCorrectionMillis().get())
                        .array());
    }

    synchronized void answered(byte[] payload) {
        if (!asking || payload.length != Long.BYTES + Integer.BYTES) {
            node.refused("bad-clock");
            return;
        }
        asking = false;
        long tripMillis = node.now() - askedAtMillis;
        ByteBuffer said = ByteBuffer.wrap(payload);
        long machineMillis = Math.clamp(said.getLong(), 0, Long.MAX_VALUE / 4) + tripMillis / 2 - node.wallMillis();
        if (tripMillis <= MOST_TRIP_MILLIS) {
            aheadMillis = Optional.of(machineMillis);
        }
        boolean settled = tripMillis <= MOST_TRIP_MILLIS && Math.abs(machineMillis) < ClockVote.AGREE_MILLIS;
        dueAtMillis = node.now() + (settled ? AGAIN_MILLIS : waitMillis);
        waitMillis = settled ? RETRY_MILLIS : Math.min(AGAIN_MILLIS, waitMillis * 3 / 2);
    }

    /** This machine's clock was set, or it slept. */
    synchronized void forget() {
        aheadMillis = Optional.empty();
        dueAtMillis = Long.MIN_VALUE;
    }

    synchronized Optional<Long> aheadMillis() {
        return aheadMillis;
    }
}
