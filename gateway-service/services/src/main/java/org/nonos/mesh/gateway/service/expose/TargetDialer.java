package org.nonos.mesh.gateway.service.expose;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.platform.LoopbackListeners;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.rendezvous.ExposedService;

/**
 * Connects to the programs behind exposed services, and remembers which of them do not answer. A target is on this machine, or on a
 * host that the operator's settings allow. Its name is resolved for every connection, because a restarted container may have a new address.
 */
public final class TargetDialer {

    static final int CONNECT_MILLIS = 5_000;

    /** Programs that are told to listen on "localhost" often take the IPv6 address alone. */
    private static final List<InetAddress> LOOPBACK =
            List.of(InetAddress.ofLiteral("127.0.0.1"), InetAddress.ofLiteral("::1"));

    interface Resolver {
        InetAddress[] resolve(String host) throws UnknownHostException;
    }

    interface Connector<T> {
        T connect(InetSocketAddress address) throws IOException;
    }

    private final List<String> allowedHosts;
    private final Resolver resolver;

    /** The reason of the last failure, by the id of the service. {@link #probe} drops the services that are gone. */
    private final Map<String, String> failures = new ConcurrentHashMap<>();

    TargetDialer(List<String> allowedHosts, Resolver resolver) {
        this.allowedHosts = List.copyOf(allowedHosts);
        this.resolver = resolver;
    }

    /** Returns a typed host in lower case, or the empty name if it means this machine. */
    static String normalise(String typed) {
        String host = TypedText.line(typed).toLowerCase(Locale.ROOT);
        return Set.of("localhost", "127.0.0.1", "::1").contains(host) ? "" : host;
    }

    boolean allows(String host) {
        return host.isEmpty() || allowedHosts.contains(host);
    }

    /** Tries the target's addresses in turn, and blocks until one accepts. */
    <T> T connect(ExposedService service, Connector<T> connector) throws IOException {
        for (InetAddress address : addresses(service)) {
            try {
                T connection = connector.connect(new InetSocketAddress(address, service.targetPort()));
                failures.remove(service.id());
                return connection;
            } catch (IOException refused) {
                // The program may listen on the next address.
            }
        }
        throw failed(service, "nothing accepts connections there");
    }

    private List<InetAddress> addresses(ExposedService service) throws IOException {
        String host = service.targetHost();
        if (!allows(host)) {
            throw failed(service, "mesh.gateway.service-hosts no longer lists this host");
        }
        try {
            return host.isEmpty() ? LOOPBACK : List.of(resolver.resolve(host));
        } catch (UnknownHostException e) {
            throw failed(service, "the name is not found");
        }
    }

    private IOException failed(ExposedService service, String reason) {
        failures.put(service.id(), reason);
        return new IOException(reason);
    }

    /**
     * Checks all targets at the same time, and blocks until that is done. A local program that is seen to listen gets no connection,
     * since an empty one would fill the log of sshd and end {@code nc -l}. Where the system does not list its listeners, a local target is
     * checked only after a visitor's connection has failed.
     */
    void probe(List<ExposedService> services) {
        failures.keySet().retainAll(services.stream().map(ExposedService::id).toList());
        if (services.isEmpty()) {
            return;
        }
        Optional<Set<Integer>> listening = LoopbackListeners.ports();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (ExposedService service : services) {
                if (service.targetHost().isEmpty()
                        && listening
                                .map(ports -> ports.contains(service.targetPort()))
                                .orElse(!failures.containsKey(service.id()))) {
                    failures.remove(service.id());
                } else {
                    threads.execute(() -> tryConnection(service));
                }
            }
        }
    }

    private void tryConnection(ExposedService service) {
        try {
            connect(service, address -> {
                try (Socket socket = new Socket(Proxy.NO_PROXY)) {
                    socket.connect(address, CONNECT_MILLIS);
                    return address;
                }
            });
        } catch (IOException e) {
            // The failure has been recorded.
        }
    }

    void report(List<ExposedService> services, Findings findings) {
        Map<String, String> reasons = Map.copyOf(failures);
        String silent = services.stream()
                .filter(it -> reasons.containsKey(it.id()))
                .map(it -> (it.targetHost().isEmpty() ? "127.0.0.1" : it.targetHost()) + ":" + it.targetPort() + " ("
                        + reasons.get(it.id()) + ")")
                .distinct()
                .collect(Collectors.joining(", "));
        findings.when(
                !silent.isEmpty(),
                Finding.warning(
                        "GATEWAY-SERVICE-TARGET-DOWN",
                        "The program behind an exposed service does not answer: " + silent + ".",
                        "Start or restart that program or its container. If it is no longer needed, remove the service with mesh expose --remove ID."));
    }
}
