package org.nonos.mesh.simulator.mesh;

import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.nonos.mesh.apps.sharing.zone.message.RequestCodec;
import org.nonos.mesh.gateway.forwarding.ForwardingInput;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.onion.cell.RelayMessage;
import org.nonos.mesh.state.message.MessageFraming;
import org.nonos.mesh.state.message.StreamCodec;

/** One end of a stream over a circuit: messages of the state layer, sent as fast as the plane gives leave. */
final class SimulatedStream {

    private final long number;
    private final Consumer<ForwardingInput> plane;
    private final Listener listener;
    private final MessageFraming framing = new MessageFraming(Math.max(StreamCodec.MAX_BYTES, RequestCodec.MAX_BYTES));
    private final ArrayDeque<byte[]> pieces = new ArrayDeque<>();
    private int leave;
    private boolean finishing;
    private boolean over;

    /** Who talks over the stream. */
    interface Listener {
        void message(byte[] message);

        void ended(String reason);

        /** Says how much of the next message is there, after each cell. */
        default void arrived(boolean finishedAny, int unfinishedBytes) {}

        default void connected() {}

        default void lineSlow() {}

        /** One to which the end does not matter. */
        static Listener of(Consumer<byte[]> messages) {
            return new Listener() {
                @Override
                public void message(byte[] message) {
                    messages.accept(message);
                }

                @Override
                public void ended(String reason) {}
            };
        }
    }

    SimulatedStream(long number, Consumer<ForwardingInput> plane, Listener listener) {
        this.number = number;
        this.plane = plane;
        this.listener = listener;
    }

    void send(byte[] message) {
        sendFramed(MessageFraming.frame(message));
    }

    void sendTogether(List<byte[]> messages) {
        ByteArrayOutputStream framed = new ByteArrayOutputStream();
        messages.forEach(message -> framed.writeBytes(MessageFraming.frame(message)));
        sendFramed(framed.toByteArray());
    }

    private void sendFramed(byte[] framed) {
        for (int at = 0; at < framed.length; at += RelayMessage.MAX_DATA_BYTES) {
            pieces.add(Arrays.copyOfRange(framed, at, Math.min(framed.length, at + RelayMessage.MAX_DATA_BYTES)));
        }
        drain();
    }

    /** So many messages of one byte, each in a cell of its own. */
    void sendCells(int count) {
        byte[] framed = MessageFraming.frame(new byte[1]);
        pieces.addAll(Collections.nCopies(count, framed));
        drain();
    }

    void writable(int more) {
        leave += more;
        drain();
    }

    private void drain() {
        while (!over && leave > 0 && !pieces.isEmpty()) {
            leave--;
            plane.accept(new ForwardingInput.StreamSend(number, pieces.remove()));
        }
        if (finishing && pieces.isEmpty()) {
            end(EndReason.DONE);
        }
    }

    void data(byte[] data) {
        plane.accept(new ForwardingInput.StreamTaken(number, 1));
        List<byte[]> messages = framing.add(data).asOptional().orElseGet(() -> List.of(new byte[0]));
        messages.forEach(listener::message);
        listener.arrived(!messages.isEmpty(), framing.unfinishedBytes());
    }

    void connected() {
        listener.connected();
    }

    void lineSlow() {
        listener.lineSlow();
    }

    /** Ends once all that was to be sent is sent. */
    void finish() {
        finishing = true;
        drain();
    }

    /** At once. */
    void end(EndReason reason) {
        if (!over) {
            over = true;
            plane.accept(new ForwardingInput.StreamFinish(number, reason));
        }
    }

    void heardEnd(String reason) {
        end(EndReason.DONE);
        listener.ended(reason);
    }
}
