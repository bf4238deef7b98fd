package org.nonos.mesh.gateway.service.overlay;

import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.overlay.TransportMethod;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.feature.InvitationFilter;
import org.nonos.mesh.gateway.service.health.FindingSource;
import org.nonos.mesh.gateway.service.link.Detour;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.discovery.Bridge;
import org.nonos.mesh.protocol.discovery.Invitation;
import org.nonos.mesh.protocol.discovery.InvitationText;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.link.Carrier;
import org.springframework.context.SmartLifecycle;

/** Links in the disguise of obfs4: this node's own bridge, which its invitations name, and those of the nodes that have invited it. */
public final class BridgeService implements SmartLifecycle, Detour.Source, FindingSource, InvitationFilter {

    private static final int MAX_BRIDGES = 64;
    private static final String OBFS4 = Carrier.OBFS4.id();

    /** pt-spec §3.5: where the arguments fit the user's name, the password is one zero. */
    private static final String NO_PASSWORD = "\0";

    private final OverlayProperties properties;
    private final Signer signer;
    private final Path stateFolder;
    private final Links links;
    private final WordFile file;
    private final Map<NodeId, Known> known = Collections.synchronizedMap(new NewestMap<>(MAX_BRIDGES));
    private volatile Optional<TransportProcess> server = Optional.empty();
    private volatile Optional<TransportProcess> client = Optional.empty();
    private volatile boolean running;

    /** Kept as the invitation that names it. */
    private record Known(Bridge bridge, String uri) {}

    BridgeService(OverlayProperties properties, Signer signer, Path gatewayFolder, Links links) {
        this.properties = properties;
        this.signer = signer;
        this.stateFolder = gatewayFolder.resolve(OBFS4).toAbsolutePath();
        this.links = links;
        this.file = new WordFile(gatewayFolder.resolve("bridges"));
        file.read()
                .forEach(uri -> Invitation.parse(uri)
                        .asOptional()
                        .ifPresent(invitation -> invitation
                                .bridge()
                                .ifPresent(
                                        bridge -> known.put(invitation.record().nodeId(), new Known(bridge, uri)))));
    }

    @Override
    public void start() {
        running = true;
        server = properties
                .bridgeEndpoint()
                .map(at -> TransportProcess.start(
                        properties.bridgeProgram(),
                        stateFolder,
                        Map.of(
                                "TOR_PT_SERVER_TRANSPORTS", OBFS4,
                                "TOR_PT_SERVER_BINDADDR",
                                        OBFS4 + "-"
                                                + (OverlayProperties.local(at.text())
                                                                .isPresent()
                                                        ? at.text()
                                                        : "0.0.0.0:" + at.port()),
                                "TOR_PT_ORPORT", "127.0.0.1:" + links.listenFor(Carrier.OBFS4))));
        if (!known.isEmpty()) {
            client();
        }
    }

    private synchronized TransportProcess client() {
        if (client.isEmpty()) {
            client = Optional.of(TransportProcess.start(
                    properties.bridgeProgram(), stateFolder, Map.of("TOR_PT_CLIENT_TRANSPORTS", OBFS4)));
        }
        return client.orElseThrow();
    }

    /** The invitation that discovery has made, with this node's bridge if it is to run one. */
    @Override
    public String inviting(String uri) {
        return server.map(transport -> {
                    TransportMethod method = transport
                            .method()
                            .orElseThrow(() -> CallFailure.conflict(
                                    ErrorCodes.NO_TRANSPORT, "The bridge does not run: " + transport.trouble() + "."));
                    return method.inviting(uri, properties.bridgeEndpoint().orElseThrow(), signer);
                })
                .orElse(uri);
    }

    /**
     * Has discovery take an invitation. Its bridge is known before, so that not even the first dial is a plain one; a later invitation
     * without one ends that.
     */
    @Override
    public <T> T accepting(String pasted, Supplier<T> discovery) {
        Invitation invitation = Invitation.parse(pasted).asOptional().orElse(null);
        if (invitation == null
                || links.isHidden()
                || (invitation.bridge().isEmpty()
                        && !known.containsKey(invitation.record().nodeId()))) {
            return discovery.get();
        }
        NodeId inviter = invitation.record().nodeId();
        Optional<Known> named = invitation
                .bridge()
                .map(bridge -> new Known(
                        usable(bridge), InvitationText.find(pasted).asOptional().orElseThrow()));
        Optional<Known> before = Optional.ofNullable(known.get(inviter));
        keep(inviter, named.or(() -> before));
        Optional<Known> after = before;
        try {
            T answer = discovery.get();
            after = named;
            return answer;
        } finally {
            keep(inviter, after);
        }
    }

    private Bridge usable(Bridge bridge) {
        if (!bridge.transport().equals(OBFS4)) {
            throw CallFailure.conflict(
                    ErrorCodes.NO_TRANSPORT,
                    "The invitation is for a bridge of a kind that this node does not know; only obfs4 is supported.");
        }
        if (client().method().isEmpty()) {
            throw CallFailure.conflict(
                    ErrorCodes.NO_TRANSPORT, "The invitation is for an obfs4 bridge, but " + client().trouble() + ".");
        }
        return bridge;
    }

    private synchronized void keep(NodeId inviter, Optional<Known> bridge) {
        bridge.ifPresentOrElse(it -> known.put(inviter, it), () -> known.remove(inviter));
        file.write(List.copyOf(known.values()).stream().map(Known::uri).toList());
    }

    @Override
    public Optional<Detour> to(NodeId peer, Collection<String> endpoints) {
        Known it = links.isHidden() ? null : known.get(peer);
        return it == null
                ? Optional.empty()
                : client.flatMap(TransportProcess::method)
                        .flatMap(method ->
                                OverlayProperties.local(method.listener().text()))
                        .map(proxy -> new Detour(
                                Carrier.OBFS4,
                                proxy,
                                it.bridge.endpoint().host(),
                                it.bridge.endpoint().port(),
                                it.bridge.arguments(),
                                NO_PASSWORD));
    }

    @Override
    public boolean isOnlyWayTo(NodeId peer) {
        return known.containsKey(peer);
    }

    @Override
    public void refresh(Findings findings) {
        Optional<String> trouble = Stream.concat(
                        server.stream(), client.stream().filter(_ -> !known.isEmpty()))
                .map(TransportProcess::trouble)
                .filter(it -> !it.isEmpty())
                .findFirst();
        findings.when(
                trouble.isPresent(),
                Finding.warning(
                        "GATEWAY-BRIDGE-AWAY",
                        "Links over obfs4 cannot be made: " + trouble.orElse("") + ".",
                        "Check mesh.gateway.overlay.bridge-program, and that the bridge's port is free. The node"
                                + " retries automatically."));
    }

    @Override
    public void stop() {
        running = false;
        server.ifPresent(TransportProcess::close);
        client.ifPresent(TransportProcess::close);
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
