package org.nonos.mesh.rendezvous;

/** What {@link HostCore} wants done. */
public sealed interface HostEffect
        permits HostEffect.Serve, HostEffect.Reachability, HostEffect.Setback, RequestEffect {

    /** What a client has come for. */
    enum Purpose {
        /** The first leg of a connection. */
        CONNECTION,
        FURTHER_LEG,
        /** A port that the service does not have: the client is to be told. */
        UNKNOWN_PORT;

        public static Purpose of(int port, ExposedService service) {
            if (port == service.port()) {
                return CONNECTION;
            }
            return port == ServiceGreeting.JOIN_PORT ? FURTHER_LEG : UNKNOWN_PORT;
        }
    }

    /** After what was sent on it, the stream carries a client's sealed records. The core has forgotten it. */
    record Serve(long stream, RecordKeys keys, ExposedService service, Purpose purpose, boolean multiplexed)
            implements HostEffect {}

    /**
     * Of a service that is new, and whenever it has changed.
     *
     * @param introductionPoints that stand
     * @param directories that have taken the present period's descriptor
     */
    record Reachability(String id, int introductionPoints, int directories) implements HostEffect {

        public boolean needsIntroductionPoints() {
            return introductionPoints < HostedService.POINTS;
        }
    }

    /** For the log; the core tries again where that is of use. */
    record Setback(String what, RequestFailure why) implements HostEffect {}
}
