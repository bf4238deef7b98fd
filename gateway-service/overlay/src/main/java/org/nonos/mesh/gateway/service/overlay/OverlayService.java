package org.nonos.mesh.gateway.service.overlay;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.admin.overlay.OverlayJson;
import org.nonos.mesh.admin.overlay.OverlayServiceJson;
import org.nonos.mesh.gateway.overlay.DaemonSession;
import org.nonos.mesh.gateway.overlay.OnionKey;
import org.nonos.mesh.gateway.overlay.SelfCheck;
import org.nonos.mesh.gateway.service.health.FindingSource;
import org.nonos.mesh.gateway.service.link.Detour;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.discovery.OverlayEndpoint;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.text.SavedText;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rendezvous.ExposedService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/** Stays connected to the operator's daemon, which it never starts: keeps the onion services there, and says how to dial through it. */
public final class OverlayService implements SmartLifecycle, Detour.Source, FindingSource {

    private static final Logger LOG = LoggerFactory.getLogger(OverlayService.class);
    private static final long LOOK_MILLIS = 500;
    private static final long RETRY_MILLIS = 2_000;
    private static final int ONION_PORT = 40_511;

    private final OverlayProperties properties;
    private final IdentityKey identity;
    private final Links links;
    private final Runnable endpointsChanged;
    private final OverlayServices services;
    private final SecureRandom random;
    private final Map<String, OnionKey> keys = Collections.synchronizedMap(new NewestMap<>(256));
    private volatile Optional<Connected> connected = Optional.empty();
    private volatile Set<OnionKey> published = Set.of();
    private volatile String trouble = "";
    private volatile long reachableSinceMillis;
    private volatile boolean checkFails;
    private volatile boolean running;

    private record Connected(DaemonSession session, InetSocketAddress socks) {}

    OverlayService(
            OverlayProperties properties,
            IdentityKey identity,
            Links links,
            Runnable endpointsChanged,
            OverlayServices services,
            SecureRandom random) {
        this.properties = properties;
        this.identity = identity;
        this.links = links;
        this.endpointsChanged = endpointsChanged;
        this.services = services;
        this.random = random;
    }

    private OverlayEndpoint.Network network() {
        return properties.overlay().orElseThrow();
    }

    private OnionKey key(String purpose) {
        return keys.computeIfAbsent(purpose, _ -> new OnionKey(identity, network(), purpose));
    }

    private static long steadyMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void start() {
        running = true;
        if (properties.overlay().isPresent()) {
            byte[] password = password();
            DaemonSession.Service own = new DaemonSession.Service(
                    key(""), ONION_PORT, links.listenFor(network().carrier()), true);
            Thread.ofPlatform().name("mesh-gateway-overlay").daemon(true).start(() -> run(own, password));
        }
    }

    private byte[] password() {
        Path file = properties.passwordFile();
        if (file == null) {
            return new byte[0];
        }
        try (InputStream in = Files.newInputStream(file)) {
            String text = SavedText.read(
                    in.readNBytes(1_024),
                    why -> new OperatorError(
                            "overlay-password", "mesh.gateway.overlay.password-file " + file + " " + why));
            return text.lines().findFirst().orElse("").getBytes(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new OperatorError(
                    "overlay-password",
                    "mesh.gateway.overlay.password-file " + file
                            + " cannot be read; name a text file with the control port's password",
                    e);
        }
    }

    private void run(DaemonSession.Service own, byte[] password) {
        while (running) {
            try (ControlSocket wire = new ControlSocket(properties.controlAddress())) {
                serve(new DaemonSession(wire, network(), password, random), own);
            } catch (IOException | RuntimeException e) {
                String why = e instanceof ConnectException
                        ? "nothing listens there"
                        : Objects.requireNonNullElse(e.getMessage(), e.toString());
                if (running && !why.equals(trouble)) {
                    LOG.warn("the {} daemon at {} cannot be used: {}", properties.network(), properties.control(), why);
                }
                trouble = why;
                connected = Optional.empty();
                publish(Set.of(), own);
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS));
            }
        }
    }

    private void serve(DaemonSession session, DaemonSession.Service own) throws IOException {
        InetSocketAddress socks = OverlayProperties.firstLocal(
                        properties.socks().isEmpty() ? session.daemon().socks() : List.of(properties.socks()))
                .orElseThrow(() -> new IOException("it has no SocksPort on the loopback interface"));
        session.keep(List.of(own), 1, steadyMillis());
        Connected daemon = new Connected(session, socks);
        connected = Optional.of(daemon);
        trouble = "";
        // Dials that failed for want of the daemon are worth another try.
        endpointsChanged.run();
        SelfCheck check = new SelfCheck(steadyMillis());
        while (running) {
            List<DaemonSession.Service> wanted = Stream.concat(
                            Stream.of(own),
                            services.all().stream()
                                    .map(it ->
                                            new DaemonSession.Service(key(it.id()), it.port(), it.targetPort(), false)))
                    .toList();
            session.keep(wanted, LOOK_MILLIS, steadyMillis());
            publish(
                    wanted.stream()
                            .filter(it -> session.isPublished(it, steadyMillis()))
                            .map(DaemonSession.Service::key)
                            .collect(Collectors.toSet()),
                    own);
            if (check.isDue(steadyMillis())
                    && check.ended(links.connects(detour(daemon, own.key().publicKey(), ONION_PORT)), steadyMillis())) {
                session.delete(own);
            }
            checkFails = check.isFailing();
        }
    }

    private void publish(Set<OnionKey> now, DaemonSession.Service own) {
        boolean reachable = now.contains(own.key());
        if (reachable != published.contains(own.key())) {
            reachableSinceMillis = reachable ? System.currentTimeMillis() : 0;
            links.overlayEndpoint(Optional.of(own.key().endpoint(ONION_PORT)).filter(_ -> reachable));
            endpointsChanged.run();
            LOG.info("the node is {} reachable over {}", reachable ? "now" : "no longer", properties.network());
        }
        published = now;
    }

    @Override
    public Optional<Detour> to(NodeId peer, Collection<String> endpoints) {
        return connected.flatMap(daemon -> endpoints.stream()
                .flatMap(text -> OverlayEndpoint.of(text).stream())
                .filter(it -> it.network() == network())
                .findFirst()
                .map(it -> detour(daemon, it.key(), it.port())));
    }

    /** Under a name of its own, so that the daemon gives it a circuit of its own. */
    private Detour detour(Connected daemon, Bytes32 key, int port) {
        return new Detour(
                network().carrier(),
                daemon.socks,
                daemon.session.host(key),
                port,
                HexFormat.of().toHexDigits(random.nextLong()),
                "mesh");
    }

    public boolean isConfigured() {
        return properties.overlay().isPresent();
    }

    /** Empty where there is no such service that is open to everyone. */
    public Optional<OverlayServiceJson> expose(String id) {
        return services.add(id).map(this::view);
    }

    private String address(String purpose) {
        return connected
                .map(daemon -> daemon.session.host(key(purpose).publicKey()))
                .orElse("");
    }

    private OverlayServiceJson view(ExposedService service) {
        return new OverlayServiceJson(
                service.id(),
                address(service.id()),
                service.port(),
                service.targetPort(),
                published.contains(key(service.id())));
    }

    public OverlayJson view() {
        return new OverlayJson(
                properties.network(),
                properties.only(),
                properties.control(),
                connected.map(it -> it.session.daemon().version()).orElse(""),
                trouble,
                address(""),
                reachableSinceMillis,
                (int) links.all().stream()
                        .filter(link -> link.carrier().isPresent())
                        .count(),
                isConfigured() ? services.all().stream().map(this::view).toList() : List.of());
    }

    @Override
    public void refresh(Findings findings) {
        findings.when(
                !trouble.isEmpty(),
                Finding.warning(
                        "GATEWAY-OVERLAY-AWAY",
                        "The " + properties.network() + " daemon at " + properties.control() + " cannot be used: "
                                + trouble + "."
                                + (properties.only()
                                        ? " Until it can be used, the node cannot connect to any peer."
                                        : ""),
                        "Start it with ControlPort and CookieAuthentication 1, or set"
                                + " mesh.gateway.overlay.control. The node retries automatically."));
        findings.when(
                connected.filter(it -> it.session.daemon().open()).isPresent(),
                Finding.warning(
                        "GATEWAY-OVERLAY-OPEN-CONTROL",
                        "The daemon's control port asks for no authentication, so every program on this machine"
                                + " can control the daemon.",
                        "Set CookieAuthentication 1 in its configuration."));
        findings.when(
                connected.isPresent() && (checkFails || reachableSinceMillis == 0),
                Finding.info(
                        "GATEWAY-OVERLAY-UNREACHABLE",
                        checkFails
                                ? "The node failed twice in a row to reach its own onion address, so it has registered the"
                                        + " address again."
                                : "The daemon has not published the node's onion address yet.",
                        "If this continues for several minutes, check the daemon's log to see whether it can"
                                + " reach its network, and check the clock."));
    }

    @Override
    public void stop() {
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
