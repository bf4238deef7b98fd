package org.nonos.mesh.rendezvous;

import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.onion.handshake.OnionKeys;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.SignatureDomain;
import org.nonos.mesh.protocol.onionservice.IntroductionPoint;

/** One introduction point, as its service holds it: keys of its own, and the stream by which introductions come. */
final class HostedPoint {

    private static final long ESTABLISH_MICROS = 20_000_000;

    /** After this, the service turns to the next point while this one may still answer. */
    private static final long OVERDUE_MICROS = 4_000_000;

    /** Circuits without a cell are closed after five minutes, and all after ten. */
    private static final long RENEW_MICROS = 4 * 60_000_000L;

    private final NodeId node;
    private final int drawnAmong;
    private final RequestTable<HostEffect> requests;
    private final IntroductionHandler introductions;
    private final BiConsumer<Clocks, Effects<HostEffect>> settled;
    private final IdentityKey key;
    private final OnionKeys handshakeKeys;
    private RequestTable<HostEffect>.@Nullable Request establishing;
    private RequestTable<HostEffect>.@Nullable Request established;
    private long renewAtMicros;
    private long drainingStream = -1;
    private long overdueAtMicros;

    /** @param settled told once for each {@link #establish}, whatever came of it */
    HostedPoint(
            NodeId node,
            int drawnAmong,
            OnionKeys serviceKeys,
            RequestTable<HostEffect> requests,
            IntroductionHandler introductions,
            BiConsumer<Clocks, Effects<HostEffect>> settled,
            RandomGenerator random) {
        this.node = node;
        this.drawnAmong = drawnAmong;
        this.requests = requests;
        this.introductions = introductions;
        this.settled = settled;
        this.key = new IdentityKey(bytes(random, IdentityKey.SEED_BYTES));
        this.handshakeKeys = serviceKeys.withPoint(key.nodeId(), bytes(random, IdentityKey.DERIVED_BYTES));
    }

    private static byte[] bytes(RandomGenerator random, int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    /** Also renews: the old stream serves until the new one does, and the keys stay, so no client notices. */
    void establish(StreamRoute route, Clocks now, Effects<HostEffect> out) {
        overdueAtMicros = now.steadyMicros() + OVERDUE_MICROS;
        establishing = requests.send(
                route,
                new ServiceRequest.Establish(key.nodeId()),
                now.steadyMicros() + ESTABLISH_MICROS,
                (request, then, effects) -> proveKey(request, effects),
                this::failed,
                now,
                out);
    }

    private void proveKey(RequestTable<HostEffect>.Request request, Effects<HostEffect> out) {
        request.expectFrame(
                IntroductionTable.CHALLENGE_BYTES,
                (challenge, now, effects) -> {
                    request.sendFrame(
                            key.sign(SignatureDomain.INTRODUCTION, Introduction.establishment(challenge, node)),
                            effects);
                    request.expectOk(this::accepted, effects);
                },
                out);
    }

    private void accepted(RequestTable<HostEffect>.Request request, Clocks now, Effects<HostEffect> out) {
        if (established != null) {
            established.close(out);
        }
        established = request;
        establishing = null;
        renewAtMicros = now.steadyMicros() + RENEW_MICROS;
        request.until(RequestTable.NEVER);
        listen(request, out);
        settled.accept(now, out);
    }

    /** One at a time, so that a flood waits in the stream's window and not in this node's memory. */
    private void listen(RequestTable<HostEffect>.Request request, Effects<HostEffect> out) {
        request.expectFrame(
                ServiceRequest.MAX_FRAME_BYTES,
                (introduction, now, effects) -> {
                    introductions.answer(introduction, handshakeKeys, now, effects);
                    listen(request, effects);
                },
                out);
    }

    /** Either of the two streams. */
    private void failed(RequestFailure failure, Clocks now, Effects<HostEffect> out) {
        out.add(new HostEffect.Setback("a stream to the introduction point " + node + " failed", failure));
        if (establishing != null && !establishing.isOpen()) {
            establishing = null;
            if (established != null && drains()) {
                // Probably the point itself stops, so the service needs another.
                established.close(out);
            }
            settled.accept(now, out);
        }
    }

    /** Returns whether the stream is one of this point's two, and remembers that it must be replaced. */
    boolean noteDraining(long stream) {
        boolean own = isStream(established, stream) || isStream(establishing, stream);
        if (own) {
            drainingStream = stream;
        }
        return own;
    }

    private boolean drains() {
        return isStream(established, drainingStream);
    }

    private static boolean isStream(RequestTable<HostEffect>.@Nullable Request request, long stream) {
        return request != null && request.isOpen() && request.stream() == stream;
    }

    boolean isEstablishing() {
        return establishing != null;
    }

    /** Being established, and not overdue. */
    boolean isAwaited(Clocks now) {
        return isEstablishing() && now.steadyMicros() < overdueAtMicros;
    }

    boolean stands() {
        return established != null && established.isOpen();
    }

    boolean isOld(Clocks now) {
        return drains() || now.steadyMicros() >= renewAtMicros;
    }

    NodeId node() {
        return node;
    }

    /** How many nodes were known when it was drawn. */
    int drawnAmong() {
        return drawnAmong;
    }

    IntroductionPoint published() {
        return new IntroductionPoint(node, key.nodeId(), handshakeKeys.publicKey());
    }

    void close(Effects<HostEffect> out) {
        if (establishing != null) {
            establishing.close(out);
        }
        if (established != null) {
            established.close(out);
        }
    }
}
