package org.nonos.mesh.ctl.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.overlay.OverlayApi;
import org.nonos.mesh.admin.overlay.OverlayJson;
import org.nonos.mesh.admin.peer.InvitedJson;
import org.nonos.mesh.admin.peer.LinkJson;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.admin.zone.ReadApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.LayerUnavailable;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.RealmText;
import org.nonos.mesh.protocol.discovery.Contact;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.Reach;
import org.nonos.mesh.zone.ZoneLink;

/** Gives a temporary node its first link, or says soon why there is none. */
final class MeshEntry {

    private static final Duration BEACON_TIMEOUT = Duration.ofSeconds(8);

    /** Dials time out by themselves, except over an overlay within seconds. */
    private static final Duration MAX_WAIT = Duration.ofMinutes(2);

    private static final String KEY_MISMATCH = "GATEWAY-REALM-KEY-MISMATCH";

    private final NodeClient client;
    private final boolean looksNearby;
    private final List<String> causes = new ArrayList<>();

    MeshEntry(NodeClient client, boolean looksNearby) {
        this.client = client;
        this.looksNearby = looksNearby;
    }

    /** @throws CtlFailure with status 75, or 77 if a realm key keeps the node out */
    void enter(Optional<ZoneLink> link) {
        List<Endpoint> endpoints = link.map(ZoneLink::endpoints).orElse(List.of());
        Polling polling = new Polling();
        awaitOverlay();
        Optional<InvitedJson> inviter = link.flatMap(ZoneLink::invitation).flatMap(this::accept);
        link.filter(it -> !it.contacts().isEmpty()).ifPresent(this::dialContacts);
        boolean inviterFailed = inviter.isEmpty();
        while (client.send(NodeApi.status()).links() == 0) {
            inviterFailed = inviterFailed
                    || client.send(PeerApi.link(inviter.orElseThrow().onionAddress()))
                                    .knownState()
                            == LinkJson.State.FAILED;
            if (!polling.pauseWithin(!inviterFailed ? MAX_WAIT : looksNearby ? BEACON_TIMEOUT : Duration.ZERO)) {
                link.ifPresent(this::refuseIfLockedOut);
                addKeyHint();
                causes.addFirst(explain(endpoints));
                throw new CtlFailure(ExitCode.TRY_LATER, PeerText.plain(String.join(" ", causes)));
            }
        }
    }

    /** Trying again cannot help if the link's own nodes have refused this one for its key. */
    private void refuseIfLockedOut(ZoneLink link) {
        Stream.concat(
                        link.contacts().stream().map(Contact::node),
                        link.inviter().map(it -> it.record().nodeId()).stream())
                .forEach(node -> RealmText.refuseIfLockedOut(
                        client.send(PeerApi.link(node.onionAddress().text()))));
    }

    /** The beacons of a closed mesh nearby may explain why no node was found. */
    private void addKeyHint() {
        client.send(NodeApi.status()).layers().stream()
                .flatMap(layer -> layer.findings().stream())
                .filter(finding -> finding.code().equals(KEY_MISMATCH))
                .findFirst()
                .ifPresent(finding -> causes.add(finding.sentence() + " " + finding.remedy()));
    }

    private void awaitOverlay() {
        Polling polling = new Polling();
        OverlayJson overlay;
        do {
            overlay = client.send(OverlayApi.show());
        } while (!overlay.network().isEmpty()
                && overlay.version().isEmpty()
                && overlay.trouble().isEmpty()
                && polling.pauseWithin(BEACON_TIMEOUT));
        if (!overlay.trouble().isEmpty()) {
            causes.add("Its onion address needs a " + overlay.network() + " daemon with its control port at "
                    + overlay.control() + ": " + overlay.trouble() + ".");
        }
    }

    /** Contacts or beacons may find the mesh even if the invitation has expired. */
    private Optional<InvitedJson> accept(String invitation) {
        try {
            return Optional.of(Polling.retry(
                    MAX_WAIT, LayerUnavailable.class::isInstance, () -> client.send(PeerApi.accept(invitation))));
        } catch (NodeRefusal e) {
            causes.add(String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private void dialContacts(ZoneLink link) {
        try {
            client.send(ReadApi.join(link.secretText()));
        } catch (NodeRefusal e) {
            link.contacts().stream()
                    .map(it -> client.send(PeerApi.link(it.node().onionAddress().text()))
                            .sentence())
                    .distinct()
                    .forEach(causes::add);
        }
    }

    private static String explain(List<Endpoint> endpoints) {
        String unreachable = "The link cannot be reached at " + describe(endpoints);
        return switch (Reach.of(endpoints)) {
            case MESH ->
                "The link cannot be reached: it names no address, and no other node was found nearby."
                        + " Ask for a link made with a mirror or with mesh share --invite, or start a node that is in the sender's mesh with mesh up.";
            case LOCAL ->
                unreachable
                        + ", which works only within the sender's network; ask for a link made with a public mirror.";
            case IPV6 -> unreachable + ", which needs IPv6; check that this machine has it, or ask the sender.";
            case OVERLAY, INTERNET ->
                unreachable + "; check this machine's connection, or ask the sender whether that server runs.";
        };
    }

    static String describe(List<Endpoint> endpoints) {
        return endpoints.stream().map(Endpoint::text).collect(Collectors.joining(", "));
    }
}
