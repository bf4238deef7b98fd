package org.nonos.mesh.gateway.portmap;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongFunction;

/** Has a router pass one TCP port on, by the first protocol that it consents in. One thread at a time. */
public final class PortMapper {

    private static final long LIFETIME_SECONDS = 7_200;

    /** Routers forget when they restart, and get new addresses overnight, long before a lifetime is over. */
    private static final long LONGEST_PAUSE_SECONDS = 300;

    private static final long SHORTEST_PAUSE_SECONDS = 15;
    private static final int EARLY_RETRIES = 4;

    private final int port;
    private final byte[] nonce;
    private Runnable undo = () -> {};

    /** @param nonce {@link PortControl#NONCE_BYTES} that nobody can guess */
    public PortMapper(int port, byte[] nonce) {
        this.port = port;
        this.nonce = nonce.clone();
    }

    /** Makes the mapping, or renews it. */
    public Mapping map(Router router) {
        List<Mapping> failures = new ArrayList<>();
        for (LongFunction<Mapping> ask : List.<LongFunction<Mapping>>of(
                seconds -> PortControl.byPcp(router, port, seconds, nonce),
                seconds -> PortControl.byNatPmp(router, port, seconds))) {
            Mapping answer = ask.apply(LIFETIME_SECONDS);
            if (answer instanceof Mapping.Mapped) {
                undo = () -> {
                    Mapping _ = ask.apply(0);
                };
                return answer;
            }
            failures.add(answer);
        }
        for (InternetGateway gateway : InternetGateway.of(router)) {
            Mapping answer = gateway.map(port, LIFETIME_SECONDS);
            if (answer instanceof Mapping.Mapped mapped) {
                undo = () -> gateway.unmap(mapped.outside().port());
                return answer;
            }
            failures.add(answer);
        }
        undo = () -> {};
        return Collections.max(
                failures,
                Comparator.comparingInt(failure ->
                        failure instanceof Mapping.NotOutermost ? 2 : failure instanceof Mapping.Refused ? 1 : 0));
    }

    /** Gives the port back. */
    public void unmap() {
        undo.run();
    }

    /**
     * Until the router is asked again. Silence may be a lost packet or a router that still boots, so the first retries come sooner.
     *
     * @param earlierAttempts since the node started or its network changed
     */
    public static long pauseSeconds(Mapping last, int earlierAttempts) {
        if (last instanceof Mapping.Silent && earlierAttempts < EARLY_RETRIES) {
            return SHORTEST_PAUSE_SECONDS << earlierAttempts;
        }
        return last instanceof Mapping.Mapped mapped
                ? Math.clamp(mapped.lifetimeSeconds() / 2, SHORTEST_PAUSE_SECONDS, LONGEST_PAUSE_SECONDS)
                : LONGEST_PAUSE_SECONDS;
    }
}
