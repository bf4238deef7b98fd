package org.nonos.mesh.rendezvous;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.onion.handshake.CircuitHandshake;
import org.nonos.mesh.onion.handshake.CircuitHandshake.Finished;
import org.nonos.mesh.onion.handshake.CircuitHandshake.Pending;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.onionservice.IntroductionPoint;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * One rendezvous, as its client makes it: waits at the rendezvous point, tries the introduction points in random order until one
 * passes its introduction on, and finishes the handshake with whoever comes.
 */
final class RendezvousAttempt {

    private static final int MAX_REPLY_BYTES = 4_096;

    private final ClientInput.Connect wanted;
    private final long untilMicros;
    private final List<IntroductionPoint> untried;
    private final RequestTable<ClientEffect> requests;
    private final RandomGenerator random;
    private final Continuation<ConnectResult, ClientEffect> done;
    private RequestTable<ClientEffect>.@Nullable Request introducing;

    /** The stream to the rendezvous point, and what leads the service to it. */
    private record Awaiting(RequestTable<ClientEffect>.Request request, Introduction introduction) {}

    /** @param done told once */
    RendezvousAttempt(
            ClientInput.Connect wanted,
            long untilMicros,
            List<IntroductionPoint> points,
            RequestTable<ClientEffect> requests,
            RandomGenerator random,
            Continuation<ConnectResult, ClientEffect> done) {
        this.wanted = wanted;
        this.untilMicros = untilMicros;
        this.untried = new ArrayList<>(points);
        this.requests = requests;
        this.random = random;
        this.done = done;
    }

    void begin(NodeId rendezvousPoint, Clocks now, Effects<ClientEffect> out) {
        byte[] cookie = new byte[Bytes32.LENGTH];
        random.nextBytes(cookie);
        Introduction introduction =
                Introduction.at(rendezvousPoint, Bytes32.of(cookie), wanted.port(), now.wallMillis());
        requests.send(
                new StreamRoute(rendezvousPoint, wanted.isolationFor("rendezvous"), wanted.avoid()),
                new ServiceRequest.Await(introduction.cookie()),
                untilMicros,
                (request, then, effects) -> {
                    // The introduction has the same deadline, and says better what was late.
                    request.until(RequestTable.NEVER);
                    RequestFailure none = RequestFailure.of("the service names no introduction point");
                    introduce(new Awaiting(request, introduction), none, then, effects);
                },
                this::failed,
                now,
                out);
    }

    private void introduce(Awaiting awaiting, RequestFailure last, Clocks now, Effects<ClientEffect> out) {
        boolean late = now.steadyMicros() >= untilMicros;
        while (!late && !untried.isEmpty()) {
            IntroductionPoint point = untried.remove(random.nextInt(untried.size()));
            Decoded<Pending> begun = new CircuitHandshake(random::nextBytes)
                    .begin(
                            point.key(),
                            point.handshakeKey(),
                            awaiting.introduction().encode(),
                            Introduction.verification(wanted.address().key()));
            if (begun instanceof Decoded.Ok<Pending>(Pending pending)) {
                introduceAt(point, pending, awaiting, now, out);
                return;
            }
        }
        EndReason reason = late || last.reason() == EndReason.TIMEOUT ? EndReason.TIMEOUT : EndReason.FAILED;
        String sentence = "no introduction point passes on to the service: " + last.sentence();
        awaiting.request().fail(new RequestFailure(reason, sentence), now, out);
    }

    private void introduceAt(
            IntroductionPoint point, Pending pending, Awaiting awaiting, Clocks now, Effects<ClientEffect> out) {
        introducing = requests.send(
                new StreamRoute(point.node(), wanted.isolationFor("introduce")),
                new ServiceRequest.Introduce(point.key(), pending.request()),
                untilMicros,
                (passedOn, then, effects) -> {
                    passedOn.close(effects);
                    expectService(awaiting.request(), pending, effects);
                },
                (failure, then, effects) -> introduce(awaiting, failure, then, effects),
                now,
                out);
    }

    private void expectService(RequestTable<ClientEffect>.Request request, Pending pending, Effects<ClientEffect> out) {
        request.until(untilMicros);
        request.expectFrame(
                MAX_REPLY_BYTES,
                (reply, now, effects) -> {
                    if (pending.finish(reply, RecordKeys.SECRET_BYTES)
                            instanceof Decoded.Ok<Finished>(Finished agreed)) {
                        RecordKeys keys = RecordKeys.ofClient(agreed.keyMaterial());
                        done.resume(new ConnectResult.Connected(request.release(), keys), now, effects);
                    } else {
                        String sentence = "who came to the rendezvous was not the service";
                        request.fail(new RequestFailure(EndReason.PROTOCOL, sentence), now, effects);
                    }
                },
                out);
    }

    private void failed(RequestFailure failure, Clocks now, Effects<ClientEffect> out) {
        if (introducing != null) {
            introducing.close(out);
        }
        done.resume(failure, now, out);
    }
}
