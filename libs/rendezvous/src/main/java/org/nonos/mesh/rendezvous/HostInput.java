package org.nonos.mesh.rendezvous;

import org.nonos.mesh.protocol.identity.IdentityKey;

/** What {@link HostCore} hears. */
public sealed interface HostInput
        permits HostInput.Expose,
                HostInput.Withdraw,
                HostInput.Draining,
                HostInput.Tick,
                ReachableNodes,
                VerifiedRelays,
                StreamEvent {

    /**
     * Host this service. One of the same id ends first, with its introduction points.
     *
     * @param key from {@link ServiceKeys#ofService}
     * @param multiplexing whether a rendezvous may carry many connections
     */
    record Expose(ExposedService service, IdentityKey key, boolean multiplexing) implements HostInput {

        public Expose(ExposedService service, IdentityKey key) {
            this(service, key, false);
        }
    }

    /** Host it no longer. Connections that stand go on. */
    record Withdraw(String id) implements HostInput {}

    /** The circuit of this stream to an introduction point will end within seconds. */
    record Draining(long stream) implements HostInput {}

    /** A few times a second. */
    record Tick() implements HostInput {}
}
