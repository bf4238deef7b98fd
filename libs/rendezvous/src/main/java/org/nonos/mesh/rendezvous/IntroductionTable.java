package org.nonos.mesh.rendezvous;

import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.SignatureDomain;
import org.nonos.mesh.protocol.identity.Signatures;
import org.nonos.mesh.rendezvous.ServiceRequest.Answer;
import org.nonos.mesh.rendezvous.ServiceRequest.Introduce;

/**
 * Passes introductions on to services that have asked for it. This node knows of a service a key that serves here only,
 * and the circuit by which it came.
 */
final class IntroductionTable {

    /** Introductions that wait for room on one service's stream, so that a slow service holds up few. */
    static final int MAX_WAITING = IntroductionHandler.MAX_JOINING;

    static final int CHALLENGE_BYTES = 32;

    private final NodeId self;
    private final int capacity;
    private final RandomGenerator random;
    private final Map<Long, Proof> proving = new HashMap<>();
    private final Map<Long, Service> services = new HashMap<>();
    private final Map<NodeId, Service> byKey = new HashMap<>();
    private final Map<Long, Service> passing = new HashMap<>();

    private record Proof(NodeId key, byte[] challenge, long untilMicros) {}

    private static final class Service {
        private final long stream;
        private final NodeId key;
        private int waiting;

        Service(long stream, NodeId key) {
            this.stream = stream;
            this.key = key;
        }
    }

    IntroductionTable(NodeId self, int capacity, RandomGenerator random) {
        this.self = self;
        this.capacity = capacity;
        this.random = random;
    }

    void establish(long stream, NodeId key, Clocks now, Effects<RelayEffect> out) {
        byte[] challenge = new byte[CHALLENGE_BYTES];
        random.nextBytes(challenge);
        proving.put(stream, new Proof(key, challenge, now.steadyMicros() + RelayCore.REQUEST_MICROS));
        RelayCore.answer(stream, Answer.OK, out);
        out.add(new StreamEffect.SendFrame(stream, challenge));
        out.add(new StreamEffect.ReceiveFrame(stream, Signatures.SIGNATURE_BYTES));
    }

    void received(long stream, byte[] bytes, Effects<RelayEffect> out) {
        Proof proof = proving.remove(stream);
        if (proof == null) {
            // A service has nothing more to say here.
            gone(stream);
            out.add(new StreamEffect.Break(stream, EndReason.PROTOCOL));
            return;
        }
        byte[] signed = Introduction.establishment(proof.challenge(), self);
        if (Signatures.verify(proof.key(), SignatureDomain.INTRODUCTION, signed, bytes) && put(stream, proof.key())) {
            RelayCore.answer(stream, Answer.OK, out);
            out.add(new StreamEffect.ReceiveFrame(stream, 0));
        } else {
            out.add(new RelayEffect.Refused("introduction-establish"));
            RelayCore.answer(stream, Answer.REFUSED, out);
            out.add(new StreamEffect.Finish(stream));
        }
    }

    /** A second one with the same key takes the place of the first, whose stream the service ends itself. */
    private boolean put(long stream, NodeId key) {
        if (!byKey.containsKey(key) && byKey.size() >= capacity || services.size() >= 2 * capacity) {
            return false;
        }
        Service service = new Service(stream, key);
        services.put(stream, service);
        byKey.put(key, service);
        return true;
    }

    void gone(long stream) {
        proving.remove(stream);
        Service service = services.remove(stream);
        if (service != null) {
            byKey.remove(service.key, service);
        }
    }

    void introduce(long client, Introduce introduce, Effects<RelayEffect> out) {
        Service service = byKey.get(introduce.key());
        if (service == null) {
            conclude(client, Answer.NOT_FOUND, out);
        } else if (service.waiting >= MAX_WAITING) {
            out.add(new RelayEffect.Refused("introductions-waiting"));
            conclude(client, Answer.REFUSED, out);
        } else {
            service.waiting++;
            passing.put(client, service);
            out.add(new RelayEffect.PassOn(service.stream, client, introduce.handshake()));
        }
    }

    void passedOn(long client, boolean taken, Effects<RelayEffect> out) {
        @Nullable Service service = passing.remove(client);
        if (service != null) {
            service.waiting--;
            conclude(client, taken ? Answer.OK : Answer.NOT_FOUND, out);
        }
    }

    private static void conclude(long client, Answer answer, Effects<RelayEffect> out) {
        RelayCore.answer(client, answer, out);
        out.add(new StreamEffect.Finish(client));
    }

    void expire(Clocks now, Effects<RelayEffect> out) {
        proving.entrySet().removeIf(entry -> {
            boolean late = now.steadyMicros() >= entry.getValue().untilMicros();
            if (late) {
                out.add(new StreamEffect.Break(entry.getKey(), EndReason.TIMEOUT));
            }
            return late;
        });
    }

    /** Streams whose key is still to be shown, or that wait for a service to take their introduction. */
    int pending() {
        return proving.size() + passing.size();
    }

    int services() {
        return byKey.size();
    }
}
