package org.nonos.mesh.gateway.portmap;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Has a router pass one TCP port on, by the first protocol that it consents in. One thread at a time. */
public final class PortMapper {

    private static final long LIFETIME_SECONDS = 7_200;

    /** Routers forget when they restart, and get new addresses overnight, long before a lifetime is over. */
    static final long LONGEST_PAUSE_SECONDS = 300;

    private static final long SHORTEST_PAUSE_SECONDS = 15;
    private static final int EARLY_RETRIES = 4;

    private final int port;
    private final byte[] nonce;
    private @Nullable Router lastRouter;

    /** Has made the mapping that the router may still have. */
    private @Nullable Method holding;

    /** Is 0 until this router has granted a port. */
    private int grantedPort;

    /** One protocol at one router. */
    private record Method(Supplier<Mapping> request, Runnable release) {}

    /** @param nonce {@link PortControl#NONCE_BYTES} that nobody can guess */
    public PortMapper(int port, byte[] nonce) {
        this.port = port;
        this.nonce = nonce.clone();
    }

    /** Makes the mapping, or renews it with the same protocol and port. A mapping that the node does not go on using is released. */
    public Mapping map(Router router) {
        if (!router.equals(lastRouter)) {
            unmap();
            lastRouter = router;
            grantedPort = 0;
        }
        Method before = holding;
        Mapping renewed = before == null ? new Mapping.NotAsked() : ask(before);
        if (renewed instanceof Mapping.Mapped) {
            return renewed;
        }
        // The protocols may share one table, so a later release could delete the new mapping.
        unmap();
        Mapping answer = askInTurn(router);
        if (holding == null && renewed instanceof Mapping.Silent) {
            // The router has probably missed the release too.
            holding = before;
        }
        return answer;
    }

    private Mapping askInTurn(Router router) {
        List<Mapping> failures = new ArrayList<>();
        for (Method method : List.of(pcp(router), natPmp(router))) {
            Mapping answer = ask(method);
            if (answer instanceof Mapping.Mapped) {
                return answer;
            }
            if (answer instanceof Mapping.NotOutermost) {
                // These protocols may have opened the port to the outer network although its address is of no use.
                method.release.run();
            }
            failures.add(answer);
        }
        for (InternetGateway gateway : InternetGateway.of(router)) {
            Mapping answer = ask(new Method(
                    () -> gateway.map(port, grantedPort, LIFETIME_SECONDS), () -> gateway.unmap(port, grantedPort)));
            if (answer instanceof Mapping.Mapped) {
                return answer;
            }
            failures.add(answer);
        }
        return Collections.max(
                failures,
                Comparator.comparingInt(failure ->
                        failure instanceof Mapping.NotOutermost ? 2 : failure instanceof Mapping.Refused ? 1 : 0));
    }

    private Method pcp(Router router) {
        return new Method(() -> PortControl.byPcp(router, port, suggestedPort(), LIFETIME_SECONDS, nonce), () -> {
            Mapping _ = PortControl.byPcp(router, port, 0, 0, nonce);
        });
    }

    private Method natPmp(Router router) {
        return new Method(() -> PortControl.byNatPmp(router, port, suggestedPort(), LIFETIME_SECONDS), () -> {
            Mapping _ = PortControl.byNatPmp(router, port, 0, 0);
        });
    }

    /** A renewal names the port that was granted (RFC 6886 §3.3), so that a router that has restarted grants the same one. */
    private int suggestedPort() {
        return grantedPort == 0 ? port : grantedPort;
    }

    private Mapping ask(Method method) {
        Mapping answer = method.request.get();
        if (answer instanceof Mapping.Mapped mapped) {
            holding = method;
            grantedPort = mapped.outside().port();
        }
        return answer;
    }

    /** Gives the port back, if the node has one. */
    public void unmap() {
        if (holding != null) {
            holding.release.run();
            holding = null;
        }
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
