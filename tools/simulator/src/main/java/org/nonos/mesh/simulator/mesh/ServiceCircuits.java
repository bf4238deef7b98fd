package org.nonos.mesh.simulator.mesh;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.gateway.SharedCircuitLimits;
import org.nonos.mesh.onion.circuit.CircuitOutcome;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.onion.circuit.TransferLeg;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.rendezvous.StreamRoute;
import org.nonos.mesh.routing.LentCircuit;
import org.nonos.mesh.routing.LentSet;
import org.nonos.mesh.routing.RoutingInput;

/** Stands for the gateway's {@code SharedCircuits}, which blocks: the same sharing and default limits in virtual time. */
final class ServiceCircuits {

    private static final SharedCircuitLimits LIMITS = new SharedCircuitLimits(0, 0);
    private static final int MAX_STREAMS = GatewayLimits.defaults().maxStreamsPerCircuit();

    private final SimulatedNode node;
    private final List<Share> shares = new ArrayList<>();

    /** Streams with equal keys may share a circuit. */
    record Key(StreamRoute route, CircuitPurpose purpose, Secrecy secrecy, String service) {
        Key(StreamRoute route, CircuitPurpose purpose, String service) {
            this(route, purpose, purpose.usualSecrecy(), service);
        }
    }

    ServiceCircuits(SimulatedNode node) {
        this.node = node;
    }

    void open(Key wanted, ServiceStream stream) {
        StreamRoute route = wanted.route();
        Optional<Share> standing = shares.stream()
                .filter(share -> share.key.equals(wanted) && !share.retired && share.streams.size() < MAX_STREAMS)
                .findFirst();
        if (standing.isPresent()) {
            standing.get().add(stream);
        } else if (makeRoom()) {
            Share share = new Share(wanted);
            shares.add(share);
            share.add(stream);
            node.program()
                    .routing(new RoutingInput.AcquireSet(
                            share,
                            List.of(route.node()),
                            1,
                            route.avoid(),
                            FareOrder.USUAL,
                            wanted.purpose(),
                            route.hostedService(),
                            Optional.empty(),
                            TransferLeg.NONE,
                            wanted.secrecy()));
        } else {
            stream.ended("this node holds as many circuits as it may");
        }
    }

    private boolean makeRoom() {
        if (shares.size() >= LIMITS.maxSharedCircuits()) {
            shares.stream().filter(share -> share.streams.isEmpty()).findFirst().ifPresent(Share::release);
        }
        return shares.size() < LIMITS.maxSharedCircuits();
    }

    void retire(String isolation) {
        for (Share share : List.copyOf(shares)) {
            share.retired |= share.key.route().isolation().equals(isolation);
            if (share.retired && share.streams.isEmpty()) {
                share.release();
            }
        }
    }

    void closed(long handle) {
        shares.removeIf(share -> share.circuit != null && share.circuit.handle() == handle);
    }

    private final class Share implements Ask<Decoded<LentSet>> {

        private final Key key;
        private final List<ServiceStream> streams = new ArrayList<>();
        private @Nullable LentCircuit circuit;
        private int uses;
        private boolean retired;

        Share(Key key) {
            this.key = key;
        }

        void add(ServiceStream stream) {
            uses++;
            streams.add(stream);
            stream.whenOver(() -> remove(stream));
            if (circuit != null && key.service().equals(ZoneStream.SERVICE)) {
                new Reuse(stream, circuit.handle()).begin();
            } else {
                connect(stream);
            }
        }

        /** On a circuit that stands, a zone's stream waits for its confirmation, and moves to a new circuit if none comes. */
        private final class Reuse implements SimulatedStream.Listener {
            private final ServiceStream stream;
            private final long handle;
            private @Nullable SimulatedStream unconfirmed;

            Reuse(ServiceStream stream, long handle) {
                this.stream = stream;
                this.handle = handle;
            }

            void begin() {
                unconfirmed = node.program().plane().open(handle, key.service(), true, this);
            }

            @Override
            public void connected() {
                Optional.ofNullable(unconfirmed).ifPresent(stream::attach);
                unconfirmed = null;
            }

            @Override
            public void message(byte[] message) {
                stream.message(message);
            }

            @Override
            public void ended(String reason) {
                if (unconfirmed != null && streams.contains(stream)) {
                    retired = true;
                    remove(stream);
                    node.after(0, () -> open(key, stream));
                } else {
                    stream.ended(reason);
                }
            }
        }

        private void connect(ServiceStream stream) {
            if (circuit != null) {
                stream.attach(node.program().plane().open(circuit.handle(), key.service(), stream));
            }
        }

        @Override
        public boolean answer(Decoded<LentSet> lent) {
            if (!lent.isOk()
                    && lent.refusalCode().equals("destination-self")
                    && key.purpose() != CircuitPurpose.SERVICE_INTRODUCTION) {
                shares.remove(this);
                List.copyOf(streams)
                        .forEach(
                                key.service().equals(ZoneStream.SERVICE)
                                        ? node.program().zones()::acceptLocally
                                        : node.program().services()::acceptLocally);
                return true;
            }
            circuit = lent.asOptional().map(set -> set.legs().getFirst()).orElse(null);
            if (streams.isEmpty()) {
                release();
            }
            List.copyOf(streams)
                    .forEach(lent.isOk() ? this::connect : stream -> stream.ended("no circuit: " + lent.refusalCode()));
            return true;
        }

        private void remove(ServiceStream stream) {
            if (!streams.remove(stream)) {
                return;
            }
            retired |= stream.hasTimedOut();
            if (streams.isEmpty() && (circuit == null || retired)) {
                release();
            } else if (streams.isEmpty()) {
                int usesThen = uses;
                boolean recurs = !key.route().hostedService().isEmpty();
                node.after(1_000L * LIMITS.idleMillis(key.purpose(), recurs), () -> {
                    if (uses == usesThen) {
                        release();
                    }
                });
            }
        }

        private void release() {
            uses++;
            shares.remove(this);
            node.program()
                    .routing(
                            circuit == null
                                    ? new RoutingInput.AcquireCancelled(this)
                                    : new RoutingInput.Release(circuit.handle(), CircuitOutcome.SPENT));
        }
    }
}
