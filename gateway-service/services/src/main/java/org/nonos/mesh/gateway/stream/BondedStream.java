package org.nonos.mesh.gateway.stream;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.onion.cell.EndReason;

/**
 * One end of a bonded stream: two directions of bytes over legs that come and go. What a broken leg swallowed goes again
 * on another, so every byte arrives once and in order, or both ends learn that the stream broke. In the spirit of Tor's
 * Conflux (proposal 329: legs joined by a secret, sequence numbers, the leg of the shortest round trip that has room) and
 * of Multipath TCP (RFC 8684: positions of the whole stream, acknowledged apart from its legs); windows as QUIC's (RFC
 * 9000 §4.1). Here are the bytes and the end; {@link LegSuccession} keeps legs under them.
 */
public final class BondedStream {

    /**
     * What waits for a leg beyond this is not asked of the local program: it would lie here for as long as the window
     * lasts, and be copied by the garbage collector meanwhile.
     */
    private static final int MOST_WAITING_BYTES = 128 * 1024;
    /** By then what a retired leg had taken is acknowledged, or it was lost with the leg's circuit. */
    private static final long ORPHAN_MICROS = 5_000_000;

    /** Each RECEIVED takes a cell, so one that is not urgent waits a round trip after the last, up to this. */
    private static final long MAX_TELL_GAP_MICROS = 800_000;

    private final long windowBytes;
    private final StreamTally tally;
    private final SendBuffer sending = new SendBuffer();
    private final ReceiveBuffer receiving;

    private final List<BondEffect> effects = new ArrayList<>();
    private final LegTable legs = new LegTable(effects);
    private final LegSuccession succession;
    private boolean over;
    private int lastHeardOn;
    private long tellAtMicros;
    private boolean hasHeard;

    /**
     * @param opener brings the legs, the first of them unasked; the other end serves, and can ask for them only
     * @param windowBytes held at most of what was sent, and as many of what arrived; each plus one segment
     */
    public BondedStream(boolean opener, StreamLimits limits, int windowBytes, StreamTally tally, long nowMicros) {

        this.windowBytes = windowBytes;
        this.tally = tally;
        this.receiving = new ReceiveBuffer(windowBytes);
        this.succession = new LegSuccession(opener, limits, tally, legs, sending, receiving, effects, nowMicros);
    }

    /** Whether the local program may hand over more. */
    public boolean hasRoom() {
        return !over
                && sending.bytes() < windowBytes
                && sending.waitingBytes() < MOST_WAITING_BYTES
                && sending.segments() < StreamLimits.MAX_SEGMENTS;
    }

    public boolean over() {
        return over;
    }

    /** Those that stand, retiring ones included. */
    public int legs() {
        return legs.size();
    }

    /** Sent and not acknowledged, or out of order. */
    public long heldBytes() {
        return sending.bytes() + receiving.heldBytes();
    }

    /** @param nowMicros never goes back */
    public List<BondEffect> step(BondInput input, long nowMicros) {
        effects.clear();
        if (!over) {
            take(input, nowMicros);
        }
        if (!over) {
            pump();
            succession.openLegs(nowMicros);
        }
        return List.copyOf(effects);
    }

    private void take(BondInput input, long nowMicros) {
        switch (input) {
            case BondInput.LegUp(int number, long drainAtMicros) -> succession.up(number, drainAtMicros, nowMicros);
            case BondInput.LegRefused(boolean refused) -> {
                succession.refused(nowMicros);
                if (refused && legs.isEmpty()) {
                    breakOff(EndReason.FAILED, "the remote node does not know the stream any more");
                }
            }
            case BondInput.LegDown(int number) -> succession.down(legs.get(number), nowMicros);
            case BondInput.LegDrains(int number) -> {
                StreamLeg leg = legs.get(number);
                if (leg != null) {
                    succession.drain(leg);
                }
            }
            case BondInput.LegEnded(int number) -> succession.ended(legs.get(number), nowMicros);
            case BondInput.LegSent(int number, int bytes) -> {
                StreamLeg leg = legs.get(number);
                if (leg != null) {
                    leg.took(bytes);
                }
            }
            case BondInput.Heard(int number, BondMessage message) -> {
                StreamLeg leg = legs.get(number);
                if (leg != null) {
                    leg.heard(nowMicros);
                    lastHeardOn = number;
                    hasHeard = true;
                    heard(leg, message, nowMicros);
                }
            }
            case BondInput.Send(byte[] buffer, int bytes) -> sending.add(buffer, bytes);
            case BondInput.Finish() -> {
                sending.finish();
                overWhenDone();
            }
            case BondInput.Fail(EndReason reason) -> {
                reset(reason);
                breakOff(reason, "");
            }
            case BondInput.Taken(int bytes) -> {
                receiving.taken(bytes);
                tellWhenDue();
            }
            case BondInput.Tick() -> tick(nowMicros);
        }
    }

    // From the other end

    private void heard(StreamLeg leg, BondMessage message, long nowMicros) {
        switch (message) {
            case BondMessage.Segment(long position, Slice bytes) -> {
                leg.carriedBytes += bytes.length();
                segment(position, bytes);
            }
            case BondMessage.Received(long received, long limit) -> {
                if (!sending.received(received, limit)) {
                    protocol("the remote node acknowledged what was never sent");
                }
                overWhenDone();
            }
            case BondMessage.End(long length) -> {
                if (receiving.end(length)) {
                    deliverEnd();
                } else {
                    protocol("the remote node contradicts itself about the stream's length");
                }
            }
            case BondMessage.Ping(long token) -> {
                if (leg.hasRoomForWord()) {
                    legs.word(leg, new BondMessage.Pong(token));
                }
            }
            case BondMessage.Pong(long token) -> succession.pong(leg, token, nowMicros);
            case BondMessage.Drain() -> succession.drain(leg);
            case BondMessage.Reset(EndReason reason) -> breakOff(reason, "the remote node aborted the stream");
        }
    }

    private void segment(long position, Slice bytes) {
        List<Slice> ready = receiving.segment(position, bytes);
        if (ready == null) {
            protocol("the remote node sent more than its window");
            return;
        }
        for (Slice slice : ready) {
            effects.add(new BondEffect.Deliver(slice));
        }
        tally.reordered(receiving.heldBytes());
        deliverEnd();
        tellWhenDue();
    }

    private void deliverEnd() {
        if (receiving.deliversEnd()) {
            effects.add(new BondEffect.DeliverEnd());
            tellWhenDue();
            overWhenDone();
        }
    }

    private void tellWhenDue() {
        if (receiving.mustTell()) {
            tell();
        }
    }

    /** On the leg on which something came: so a leg that works is heard of. */
    private void tell() {
        StreamLeg last = legs.get(lastHeardOn);
        Optional<StreamLeg> leg =
                last != null && !last.retiring && last.hasRoomForWord() ? Optional.of(last) : legs.best(l -> true);
        leg.filter(StreamLeg::hasRoomForWord).ifPresent(with -> legs.word(with, receiving.tell()));
    }

    // To the other end

    private void pump() {
        for (SendBuffer.Outgoing next = sending.next(); next != null; next = sending.next()) {
            Optional<StreamLeg> leg = legs.best(StreamLeg::hasRoom);
            if (leg.isEmpty()) {
                return;
            }
            if (sending.sent(next, leg.get().number)) {
                tally.resent(next.messageBytes);
            }
            leg.get().carriedBytes += next.messageBytes;
            legs.give(leg.get(), next.message, next.messageBytes, true);
        }
    }

    private void reset(EndReason reason) {
        legs.best(StreamLeg::hasRoomForWord).ifPresent(leg -> legs.word(leg, new BondMessage.Reset(reason)));
    }

    // Time, and the end

    private void tick(long nowMicros) {
        succession.tick(nowMicros);
        sending.requeueOrphans(nowMicros - ORPHAN_MICROS);
        if (receiving.mayTell() && nowMicros >= tellAtMicros) {
            tellAtMicros = nowMicros
                    + Math.min(
                            MAX_TELL_GAP_MICROS,
                            legs.best(_ -> true).map(StreamLeg::rttMicros).orElse(0L));
            tell();
            overWhenDone();
        }
        if (succession.hasFailed(hasHeard, nowMicros)) {
            breakOff(EndReason.TIMEOUT, "no circuit could take the place of the one that broke");
        }
    }

    private void overWhenDone() {
        if (!over && receiving.endTold() && sending.allReceived()) {
            over = true;
            legs.closeAll();
            effects.add(new BondEffect.Over(EndReason.DONE, ""));
        }
    }

    private void protocol(String sentence) {
        reset(EndReason.PROTOCOL);
        breakOff(EndReason.PROTOCOL, sentence);
    }

    private void breakOff(EndReason reason, String sentence) {
        if (!over) {
            over = true;
            legs.closeAll();
            effects.add(new BondEffect.Over(reason == EndReason.DONE ? EndReason.FAILED : reason, sentence));
        }
    }
}
