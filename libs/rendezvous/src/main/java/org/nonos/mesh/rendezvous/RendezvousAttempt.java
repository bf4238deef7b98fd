package org.nonos.mesh.rendezvous;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.random.RandomGenerator;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.onion.handshake.CircuitHandshake;
import org.nonos.mesh.onion.handshake.CircuitHandshake.Finished;
import org.nonos.mesh.onion.handshake.CircuitHandshake.Pending;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.onionservice.IntroductionPoint;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * One rendezvous, as its client makes it: waits at the rendezvous point, introduces itself, and finishes the handshake with
 * whoever comes. The next introduction point is asked whenever one fails or takes long. All introductions name one cookie, so
 * the service joins once.
 */
final class RendezvousAttempt {

    /** For a point to answer, the circuit to it included. */
    static final long POINT_MICROS = 3_000_000;

    /** For the service to come once an introduction is passed on. After twice that, the rendezvous is overdue. */
    private static final long SERVICE_MICROS = 4_000_000;

    private static final int MAX_REPLY_BYTES = 4_096;

    private final ClientInput.Connect wanted;
    private final long untilMicros;
    private final Approach approach;
    private final RequestTable<ClientEffect> requests;
    private final RandomGenerator random;
    private final Listener listener;
    private final Introduction introduction;
    private final RequestTable<ClientEffect>.Request awaiting;
    private final Queue<IntroductionPoint> untried;
    private final List<Sent> sent = new ArrayList<>();
    private Stage stage = Stage.AWAITING;
    private long nextIntroductionMicros = RequestTable.NEVER;
    private long overdueAtMicros;
    private boolean overdue;

    enum Stage {
        /** The rendezvous point has not answered. */
        AWAITING,
        /** No introduction point has passed the introduction on. */
        INTRODUCING,
        INTRODUCED
    }

    /** Never called from the constructor, nor after {@link #close}. */
    interface Listener {
        void pointAnswered(Effects<ClientEffect> out);

        /** At most once for each stage. The attempt goes on. */
        void overdue(RendezvousAttempt attempt, Clocks now, Effects<ClientEffect> out);

        void failed(RendezvousAttempt attempt, RequestFailure failure, Clocks now, Effects<ClientEffect> out);

        void connected(ConnectResult.Connected result, Approach by, Clocks now, Effects<ClientEffect> out);
    }

    private record Sent(IntroductionPoint point, Pending handshake, RequestTable<ClientEffect>.Request request) {}

    /** Begins at once. */
    RendezvousAttempt(
            ClientInput.Connect wanted,
            long untilMicros,
            Approach approach,
            RequestTable<ClientEffect> requests,
            RandomGenerator random,
            Listener listener,
            Clocks now,
            Effects<ClientEffect> out) {
        this.wanted = wanted;
        this.untilMicros = untilMicros;
        this.approach = approach;
        this.requests = requests;
        this.random = random;
        this.listener = listener;
        this.untried = new ArrayDeque<>(approach.points());
        this.overdueAtMicros = now.steadyMicros() + POINT_MICROS;
        Bytes32 cookie = MultiplexOffer.newCookie(wanted.multiplexing(), random);
        this.introduction = Introduction.at(approach.rendezvousPoint(), cookie, wanted.port(), now.wallMillis());
        this.awaiting = requests.send(
                wanted.toRendezvousPoint(approach.rendezvousPoint()),
                new ServiceRequest.Await(introduction.cookie()),
                untilMicros,
                this::accepted,
                this::failed,
                now,
                out);
    }

    Approach approach() {
        return approach;
    }

    Stage stage() {
        return stage;
    }

    boolean isOverdue() {
        return overdue;
    }

    void tick(Clocks now, Effects<ClientEffect> out) {
        if (now.steadyMicros() >= nextIntroductionMicros) {
            introduce(now, out);
        }
        if (!overdue && now.steadyMicros() >= overdueAtMicros) {
            overdue = true;
            listener.overdue(this, now, out);
        }
    }

    private void enter(Stage next, long dueMicros) {
        stage = next;
        overdue = false;
        overdueAtMicros = dueMicros;
    }

    private void accepted(RequestTable<ClientEffect>.Request request, Clocks now, Effects<ClientEffect> out) {
        // The introduction has the same deadline, and says better what was late.
        request.until(RequestTable.NEVER);
        enter(Stage.INTRODUCING, now.steadyMicros() + untried.size() * POINT_MICROS);
        listener.pointAnswered(out);
        introduceOrFail(RequestFailure.of("the service names no introduction point"), now, out);
    }

    private void introduceOrFail(RequestFailure last, Clocks now, Effects<ClientEffect> out) {
        if (stage == Stage.INTRODUCED) {
            return;
        }
        introduce(now, out);
        if (sent.stream().noneMatch(one -> one.request().isOpen())) {
            boolean late = now.steadyMicros() >= untilMicros || last.reason() == EndReason.TIMEOUT;
            String sentence = "no introduction point could reach the service: " + last.sentence();
            awaiting.fail(new RequestFailure(late ? EndReason.TIMEOUT : EndReason.FAILED, sentence), now, out);
        }
    }

    /** At the next point that has a valid key, if there is one. */
    private void introduce(Clocks now, Effects<ClientEffect> out) {
        nextIntroductionMicros = now.steadyMicros() + POINT_MICROS;
        while (now.steadyMicros() < untilMicros && !untried.isEmpty()) {
            IntroductionPoint point = untried.remove();
            Decoded<Pending> begun = new CircuitHandshake(random::nextBytes)
                    .begin(
                            point.key(),
                            point.handshakeKey(),
                            new TicketedIntroduction(introduction, approach.ticket()).encode(),
                            Introduction.verification(wanted.address().key()));
            if (begun instanceof Decoded.Ok<Pending>(Pending pending)) {
                RequestTable<ClientEffect>.Request request = requests.send(
                        wanted.toIntroductionPoint(point.node()),
                        new ServiceRequest.Introduce(point.key(), pending.request()),
                        untilMicros,
                        this::passedOn,
                        this::introduceOrFail,
                        now,
                        out);
                sent.add(new Sent(point, pending, request));
                return;
            }
        }
    }

    private void passedOn(RequestTable<ClientEffect>.Request request, Clocks now, Effects<ClientEffect> out) {
        request.close(out);
        nextIntroductionMicros = now.steadyMicros() + SERVICE_MICROS;
        if (stage == Stage.INTRODUCING) {
            enter(Stage.INTRODUCED, now.steadyMicros() + 2 * SERVICE_MICROS);
            awaiting.until(untilMicros);
            awaiting.expectFrame(MAX_REPLY_BYTES, this::finish, out);
        }
    }

    private void finish(byte[] reply, Clocks now, Effects<ClientEffect> out) {
        for (Sent one : sent) {
            if (one.handshake().finish(reply, RecordKeys.SECRET_BYTES)
                    instanceof Decoded.Ok<Finished>(Finished agreed)) {
                listener.connected(
                        new ConnectResult.Connected(
                                awaiting.release(),
                                RecordKeys.ofClient(agreed.keyMaterial()),
                                wanted.multiplexing() && MultiplexOffer.isAccepted(agreed.message())),
                        approach.confirmed(one.point(), TicketedIntroduction.ticketIn(agreed.message())),
                        now,
                        out);
                return;
            }
        }
        awaiting.fail(
                new RequestFailure(
                        EndReason.PROTOCOL, "the node that answered at the rendezvous point was not the service"),
                now,
                out);
    }

    private void failed(RequestFailure failure, Clocks now, Effects<ClientEffect> out) {
        close(out);
        listener.failed(this, failure, now, out);
    }

    /** Leaves a connected stream open. */
    void close(Effects<ClientEffect> out) {
        awaiting.close(out);
        sent.forEach(one -> one.request().close(out));
    }
}
