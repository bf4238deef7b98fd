package org.nonos.mesh.rendezvous;

import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.nonos.mesh.onion.handshake.CircuitHandshake;
import org.nonos.mesh.onion.handshake.OnionKeys;
import org.nonos.mesh.onion.handshake.ReplayFilter;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.rendezvous.HostEffect.Purpose;

/** Answers one service's introductions: the second half of the handshake, brought to the client's rendezvous point. */
final class IntroductionHandler {

    /** Rendezvous under way. Each may cost a circuit; introductions beyond it are dropped unread. */
    static final int MAX_JOINING = 64;

    /** In ten minutes: 100 a second. */
    private static final int MAX_INTRODUCTIONS = 60_000;

    private static final long JOIN_MICROS = 25_000_000;
    private static final int MAC_BYTES = 32;
    private static final int MAX_JOINED = 1_024;

    private final ExposedService service;
    private final boolean multiplexing;
    private final List<byte[]> verification;
    private final RequestTable<HostEffect> requests;
    private final RandomGenerator random;
    private final CircuitHandshake handshake;
    private final ReplayFilter replays;

    /** By cookie. */
    private final Map<Bytes32, RequestTable<HostEffect>.Request> joining = new LinkedHashMap<>();

    private final Set<Bytes32> joinedCookies = Collections.newSetFromMap(new BoundedMap<>(MAX_JOINED));

    IntroductionHandler(
            ExposedService service,
            ServiceAddress address,
            boolean multiplexing,
            RequestTable<HostEffect> requests,
            RandomGenerator random,
            Clocks now) {
        this.service = service;
        this.multiplexing = multiplexing;
        this.verification = List.of(Introduction.verification(address.key()));
        this.requests = requests;
        this.random = random;
        this.handshake = new CircuitHandshake(random::nextBytes);
        // The points' keys are as young as the filter: nothing can have been made for them before.
        this.replays = new ReplayFilter(MAX_INTRODUCTIONS, random, now.wallMillis() - 2 * ReplayFilter.FRESH_MILLIS);
    }

    /**
     * @param request bytes from anyone
     * @param keys of the introduction point by which they came
     */
    void answer(byte[] request, OnionKeys keys, Clocks now, Effects<HostEffect> out) {
        joining.values().removeIf(join -> !join.isOpen());
        if (joining.size() >= MAX_JOINING) {
            return;
        }
        byte[] drawn = new byte[Bytes32.LENGTH];
        random.nextBytes(drawn);
        Bytes32 newTicket = Bytes32.of(drawn);
        Decoded<CircuitHandshake.Answer> answered = handshake.answer(
                request,
                keys,
                verification,
                message -> admit(request, message, newTicket, now),
                RecordKeys.SECRET_BYTES);
        if (answered instanceof Decoded.Ok<CircuitHandshake.Answer>(CircuitHandshake.Answer answer)
                && TicketedIntroduction.decode(answer.message())
                        instanceof Decoded.Ok<TicketedIntroduction>(var message)
                && !joinedCookies.contains(message.introduction().cookie())) {
            join(message.introduction(), message.ticket().orElse(newTicket), answer, now, out);
        }
    }

    /** Fresh, and never seen: then the reply is the client's ticket. The request has authenticated, so it ends in its MAC. */
    private Decoded<byte[]> admit(byte[] request, byte[] message, Bytes32 newTicket, Clocks now) {
        byte[] mac = Arrays.copyOfRange(request, request.length - MAC_BYTES, request.length);
        return TicketedIntroduction.decode(message)
                .then(it -> replays.check(mac, it.introduction().madeAtMillis(), now.wallMillis())
                                == ReplayFilter.Verdict.FRESH
                        ? Decoded.ok(
                                MultiplexOffer.reply(it.ticket().orElse(newTicket), multiplexes(it.introduction())))
                        : Decoded.refused("introduction-not-fresh", "replayed, old, or one too many"));
    }

    private void join(
            Introduction introduction,
            Bytes32 ticket,
            CircuitHandshake.Answer answer,
            Clocks now,
            Effects<HostEffect> out) {
        // With the service's id, or a ticket would show that two services have one host.
        String isolation = "join/" + service.id() + "/"
                + Hashes.domain("service-ticket", ticket.toArray()).hex();
        // A client repeats an introduction when the service is slow; a second circuit would slow it more.
        joining.computeIfAbsent(
                introduction.cookie(),
                _ -> requests.send(
                        new StreamRoute(introduction.rendezvous(), isolation, service),
                        new ServiceRequest.Join(introduction.cookie()),
                        now.steadyMicros() + JOIN_MICROS,
                        (joined, then, effects) -> {
                            joinedCookies.add(introduction.cookie());
                            joined.sendFrame(answer.reply(), effects);
                            RecordKeys keys = RecordKeys.ofService(answer.keyMaterial());
                            effects.add(new HostEffect.Serve(
                                    joined.release(),
                                    keys,
                                    service,
                                    Purpose.of(introduction.port(), service),
                                    multiplexes(introduction)));
                        },
                        (failure, then, effects) -> effects.add(new HostEffect.Setback("a rendezvous failed", failure)),
                        now,
                        out));
    }

    private boolean multiplexes(Introduction introduction) {
        return multiplexing && MultiplexOffer.isIn(introduction.cookie());
    }

    void close(Effects<HostEffect> out) {
        joining.values().forEach(join -> join.close(out));
    }
}
