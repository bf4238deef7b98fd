package org.nonos.mesh.gateway.multiplex;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import org.nonos.mesh.gateway.multiplex.MultiplexRecord.Frame;
import org.nonos.mesh.gateway.multiplex.MultiplexRecord.Kind;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.rendezvous.SealedRecords;

/**
 * One end of a rendezvous that carries many connections, which take turns. Channels have no windows of their own: each
 * is a leg of a bonded stream, which has one and always reads. Not thread-safe.
 */
public final class Multiplexer {

    public static final int MAX_CHANNELS = 64;
    private static final long MAX_ID = 0xffff_ffffL;

    /** A RESET of this channel, which never exists, asks the client to open no more. Release 0.6.0 skips it. */
    private static final long NO_CHANNEL = 0;

    /** Called from within the multiplexer's methods. */
    public interface Listener {

        /** The client has opened it; it is to be accepted or reset. */
        void opened(MultiplexChannel channel);

        void changed(MultiplexChannel channel);

        /** The service has asked the client to take further connections to another rendezvous. */
        default void sentAway() {}
    }

    private final boolean client;
    private final Listener listener;
    private final Map<Long, MultiplexChannel> channels = new HashMap<>();
    private final SequencedSet<MultiplexChannel> turns = new LinkedHashSet<>();
    private final DeliveryWindow window = new DeliveryWindow();
    private final MultiplexChannel first;
    private long lastId;
    private int unacknowledged;
    private boolean sendsAway;

    public Multiplexer(boolean client, Listener listener) {
        this.client = client;
        this.listener = listener;
        this.first = add(0);
    }

    /** Opened by the introduction, so that it costs no round trip. */
    public MultiplexChannel first() {
        return first;
    }

    /** For the client. Empty if there are as many as there may be. */
    public Optional<MultiplexChannel> open(int port) {
        if (channels.size() >= MAX_CHANNELS || lastId == MAX_ID) {
            return Optional.empty();
        }
        MultiplexChannel channel = add(port);
        channel.open();
        return Optional.of(channel);
    }

    /** Lets the service ask its client to open no more channels here. */
    public void sendAway() {
        sendsAway = true;
    }

    private MultiplexChannel add(int port) {
        MultiplexChannel channel = new MultiplexChannel(++lastId, port, turns::add);
        channels.put(channel.id, channel);
        return channel;
    }

    /** False if the other end has broken the protocol. */
    public boolean receive(byte[] text, long nowMicros) {
        if (!(MultiplexRecord.decode(text) instanceof Decoded.Ok<MultiplexRecord>(MultiplexRecord record))) {
            return false;
        }
        unacknowledged += record.frames().isEmpty() ? 0 : 1;
        return unacknowledged <= DeliveryWindow.MAX_RECORDS
                && window.acknowledged(record.acknowledged(), nowMicros)
                && record.frames().stream().allMatch(this::take);
    }

    private boolean take(Frame frame) {
        if (frame.kind() == Kind.OPEN) {
            boolean allowed = !client && frame.channel() == lastId + 1 && channels.size() < MAX_CHANNELS;
            if (allowed) {
                listener.opened(add(frame.port()));
            }
            return allowed;
        }
        if (client && frame.kind() == Kind.RESET && frame.channel() == NO_CHANNEL) {
            listener.sentAway();
        }
        // It may have crossed this end's RESET.
        MultiplexChannel channel = channels.get(frame.channel());
        if (channel != null) {
            channel.receive(frame);
            settle(channel);
        }
        return frame.channel() <= lastId;
    }

    private void settle(MultiplexChannel channel) {
        if (channel.isOver()) {
            channels.remove(channel.id);
            turns.remove(channel);
        } else if (channel.hasFrame()) {
            turns.add(channel);
        }
        listener.changed(channel);
    }

    public boolean hasRecord() {
        return maySendFrame() || unacknowledged >= DeliveryWindow.ACKNOWLEDGE_EVERY;
    }

    private boolean maySendFrame() {
        return (sendsAway || !turns.isEmpty()) && window.hasRoom();
    }

    /** The text of the next record, if {@link #hasRecord}. */
    public byte[] nextRecord(long nowMicros) {
        List<Frame> frames = new ArrayList<>();
        int room = SealedRecords.MAX_TEXT_BYTES - MultiplexRecord.HEAD_BYTES - MultiplexRecord.FRAME_HEAD_BYTES;
        if (sendsAway && window.hasRoom()) {
            sendsAway = false;
            frames.add(new Frame(Kind.RESET, NO_CHANNEL, new byte[0]));
            room -= MultiplexRecord.FRAME_HEAD_BYTES;
        }
        while (maySendFrame() && room >= Short.BYTES && frames.size() < MultiplexRecord.MAX_FRAMES) {
            MultiplexChannel channel = turns.removeFirst();
            frames.add(channel.nextFrame(room));
            room -= MultiplexRecord.FRAME_HEAD_BYTES + frames.getLast().body().length;
            settle(channel);
        }
        if (!frames.isEmpty()) {
            window.sent(nowMicros);
        }
        byte[] text = new MultiplexRecord(unacknowledged, frames).encode();
        unacknowledged = 0;
        return text;
    }

    /** The rendezvous is gone. */
    public void breakOff() {
        for (MultiplexChannel channel : List.copyOf(channels.values())) {
            channel.breakOff();
            settle(channel);
        }
    }
}
