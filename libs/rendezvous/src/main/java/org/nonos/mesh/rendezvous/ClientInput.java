package org.nonos.mesh.rendezvous;

import java.util.Map;
import java.util.Set;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.onionservice.ClientKey;

/** What {@link ClientCore} hears. */
public sealed interface ClientInput
        permits ClientInput.Connect,
                ClientInput.NonRelays,
                ClientInput.Tick,
                ClientInput.SlowRelays,
                ReachableNodes,
                VerifiedRelays,
                StreamEvent {

    /**
     * Make one rendezvous with a service.
     *
     * @param key from {@link ServiceKeys#ofClient}
     * @param port of the service, or {@link ServiceGreeting#JOIN_PORT}
     * @param isolation attempts with different ones share no circuit and nothing that they have found
     * @param avoid relays that the circuit to the rendezvous point shares only where there is no other way
     * @param patienceMillis the answer comes at the latest with the first tick after it
     * @param multiplexing whether the caller can carry many connections over the rendezvous
     */
    record Connect(
            ServiceAddress address,
            ClientKey key,
            int port,
            String isolation,
            Set<NodeId> avoid,
            long patienceMillis,
            boolean multiplexing,
            Ask<ConnectResult> ask)
            implements ClientInput {

        /** For a single connection. */
        public Connect(
                ServiceAddress address,
                ClientKey key,
                int port,
                String isolation,
                Set<NodeId> avoid,
                long patienceMillis,
                Ask<ConnectResult> ask) {
            this(address, key, port, isolation, avoid, patienceMillis, false, ask);
        }

        StreamRoute toRendezvousPoint(NodeId node) {
            return new StreamRoute(node, isolationFor("rendezvous"), avoid);
        }

        StreamRoute toIntroductionPoint(NodeId node) {
            return new StreamRoute(node, isolationFor("introduce"));
        }

        /** Each stage has circuits of its own, and so has each service. */
        String isolationFor(String stage) {
            return isolation + "/" + stage + "/" + address.text();
        }
    }

    /** @param nodes that do not offer to relay, and so are no rendezvous points; this node may be one */
    record NonRelays(Set<NodeId> nodes) implements ClientInput {}

    /** @param factors from 0 to 1, by which each is drawn less often as a rendezvous point */
    record SlowRelays(Map<NodeId, Double> factors) implements ClientInput {}

    /** A few times a second. */
    record Tick() implements ClientInput {}
}
