package org.nonos.mesh.gateway.link;

import java.util.Optional;
import org.nonos.mesh.protocol.layer.Frame;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.link.LinkMessage;
import org.nonos.mesh.protocol.retry.Backoff;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * One link's rate probes: each end may have the other send a burst of padding, times it, and reports the rate. No user's
 * traffic is counted, so the result can be published at once. For the link's thread, but the rates can be read on any.
 */
public final class RateProbe {

    /** About what the burst can show beside TCP's slow start. No node is measured as faster. */
    public static final int MAX_BYTES_PER_SECOND = 12_500_000;

    /** A younger link may belong to a node that is busy starting, or serve a single circuit. */
    public static final long MIN_LINK_AGE_MILLIS = 45_000;

    /** A member gets a further burst after this time. */
    public static final long MEMBER_GAP_MILLIS = 20_000;

    private static final int FRAME_BYTES = 16_000;

    /** TCP's slow start takes about half of these frames on a line of 60 Mbit/s, and only the rest are timed. */
    private static final int MAX_FRAMES = 64;

    private static final int MIN_FRAMES = 4;
    private static final long MAX_BURST_MILLIS = 1_500;
    private static final long AGAIN_MILLIS = 86_400_000;
    private static final Backoff RETRIES = new Backoff(2_000, AGAIN_MILLIS);

    private final long[] arrivedAtMillis = new long[MAX_FRAMES];
    private boolean asked;
    private int arrived;
    private long retryMillis = RETRIES.firstMillis();
    private volatile long askAtMillis = Long.MIN_VALUE;
    private long serveAtMillis = Long.MIN_VALUE;
    private long serveMemberAtMillis = Long.MIN_VALUE;
    private long recentUntilMillis = Long.MIN_VALUE;
    private long burstEndsMillis;
    private int unsent;
    private volatile int peerRate;
    private volatile int ownRate;

    public boolean isDue(long nowMillis) {
        return nowMillis >= askAtMillis;
    }

    /** A peer that is busy or metered does not answer, and is asked ever more rarely. */
    public Frame ask(long nowMillis) {
        asked = true;
        askAtMillis = nowMillis + retryMillis;
        retryMillis = RETRIES.after(retryMillis);
        return frame(LinkMessage.PROBE_ASK, new byte[0]);
    }

    /** After the last frame, the report. Only the second half is timed, since the first is spent in slow start. */
    public Optional<Frame> arrived(byte[] payload, long nowMillis) {
        if (!asked || payload.length != FRAME_BYTES) {
            return Optional.empty();
        }
        arrivedAtMillis[arrived++] = nowMillis;
        if (arrived < MIN_FRAMES || (payload[0] == 0 && arrived < MAX_FRAMES)) {
            return Optional.empty();
        }
        int timed = arrived / 2;
        long millis = Math.max(1, nowMillis - arrivedAtMillis[arrived - 1 - timed]);
        peerRate = Math.clamp(1_000L * timed * FRAME_BYTES / millis, 1, MAX_BYTES_PER_SECOND);
        asked = false;
        arrived = 0;
        recentUntilMillis = nowMillis + MEMBER_GAP_MILLIS;
        askAtMillis = nowMillis + AGAIN_MILLIS;
        return Optional.of(
                frame(LinkMessage.PROBE_RESULT, new ByteWriter().u32(peerRate).toArray()));
    }

    /** Whether a burst begins: at most twice a day, and if the node's budget allows. */
    public boolean serve(ProbeBudget budget, long nowMillis) {
        if (nowMillis < serveAtMillis || !budget.takeBurst(nowMillis)) {
            return false;
        }
        beginBurst(nowMillis);
        return true;
    }

    /** Returns whether a further burst begins, which a member may ask for when its operator runs the doctor. */
    public boolean serveMember(ProbeBudget budget, long nowMillis) {
        if (nowMillis < serveMemberAtMillis || !budget.takeMemberBurst(nowMillis)) {
            return false;
        }
        beginBurst(nowMillis);
        return true;
    }

    private void beginBurst(long nowMillis) {
        serveAtMillis = nowMillis + AGAIN_MILLIS / 2;
        serveMemberAtMillis = nowMillis + MEMBER_GAP_MILLIS;
        burstEndsMillis = nowMillis + MAX_BURST_MILLIS;
        unsent = MAX_FRAMES;
    }

    /** Returns whether a part of a burst has arrived. */
    public boolean isArriving() {
        return arrived > 0;
    }

    /** To be called whenever the socket has taken the frame before. */
    public Optional<Frame> nextOfBurst(long nowMillis) {
        if (unsent == 0) {
            return Optional.empty();
        }
        unsent = nowMillis >= burstEndsMillis && MAX_FRAMES - unsent >= MIN_FRAMES ? 0 : unsent - 1;
        byte[] padding = new byte[FRAME_BYTES];
        padding[0] = (byte) (unsent == 0 ? 1 : 0);
        return Optional.of(frame(LinkMessage.PROBE, padding));
    }

    public void reported(byte[] payload) {
        if (serveAtMillis != Long.MIN_VALUE) {
            ownRate = decodeReport(payload).asOptional().orElse(ownRate);
        }
    }

    public static Decoded<Integer> decodeReport(byte[] payload) {
        ByteReader in = new ByteReader(payload);
        long rate = in.u32();
        return in.finish(() -> (int) Math.min(rate, MAX_BYTES_PER_SECOND));
    }

    /** In bytes a second; 0 before the first probe. */
    public int peerRate() {
        return peerRate;
    }

    /** Returns the rate while the peer would refuse a further burst, and 0 after that. */
    public int recentPeerRate(long nowMillis) {
        return nowMillis < recentUntilMillis ? peerRate : 0;
    }

    /** Returns this node's rate as the peer reports it, or 0. */
    public int ownRate() {
        return ownRate;
    }

    private static Frame frame(LinkMessage message, byte[] payload) {
        return new Frame(Layer.GATEWAY, message.wireNumber(), payload);
    }
}
