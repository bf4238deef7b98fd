package org.nonos.mesh.ctl.run;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.protocol.discovery.Contact;
import org.nonos.mesh.protocol.discovery.DialScope;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.discovery.OverlayEndpoint;
import org.nonos.mesh.protocol.discovery.Reach;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.realm.RealmKeys;
import org.nonos.mesh.zone.DialPolicy;
import org.nonos.mesh.zone.ZoneLink;

/**
 * The settings of a {@link TemporaryNode}. Of the user's own it takes only those that find the mesh: others could identify the user.
 *
 * @param lines of its settings file
 * @param looksNearby whether it sends and hears beacons
 */
record TemporarySettings(List<String> lines, List<String> arguments, boolean looksNearby) {

    private static final String INHERITED =
            "mesh(cycleseconds|connectionmetered|gatewayloopback|gatewayoverlay(control|socks|passwordfile)).*";
    private static final String NEARBY = "|mesh(gatewaybeacon|discoveryunicasttargets).*";
    private static final String REALM = "|meshrealm(?!keyfile).*";
    private static final Pattern LOOPBACK = Pattern.compile("127(\\.\\d+){3}|[0:]+:1");

    /**
     * @param ownRuns beacons would then link the two nodes, and merge their meshes
     * @throws CtlFailure if the user's node hides its IP address, and a temporary one could not
     */
    static TemporarySettings of(FolderSettings own, Optional<ZoneLink> link, boolean ownRuns) {
        List<Endpoint> endpoints = link.map(ZoneLink::endpoints).orElse(List.of());
        boolean nearby = !ownRuns && !Reach.of(endpoints).isPublic();
        Optional<Long> realm = link.flatMap(TemporarySettings::realmOf)
                .or(() -> own.lastRealm().map(NodeFacts::tagOf));
        FolderSettings inherited = own.only(INHERITED + (nearby ? NEARBY : "") + (realm.isEmpty() ? REALM : ""));
        List<String> arguments = new ArrayList<>(inherited.arguments());
        arguments.addAll(List.of(
                "--mesh.gateway.link-port=0",
                "--mesh.gateway.admin-port=0",
                "--mesh.gateway.socks-port=0",
                "--mesh.gateway.port-mapping=false",
                // The environment may declare follows, which a stranger's mesh must not see.
                "--mesh.gateway.follows=",
                "--mesh.discovery.capabilities=gossip,guest",
                "--mesh.discovery.target-links=" + ZoneLink.MAX_CONTACTS,
                "--" + DialPolicy.SETTING + "=always"));
        realm.ifPresent(tag -> arguments.add("--mesh.realm=" + Realm.ofTag(tag).name()));
        new RealmKeySetting(own, System.getenv())
                .forGuestIn(realm)
                .ifPresent(file -> arguments.add("--" + RealmKeys.SETTING + "=" + file));
        if (!nearby) {
            arguments.add("--mesh.gateway.beacon-enabled=false");
        }
        if (!endpoints.isEmpty()
                && endpoints.stream().map(Endpoint::host).allMatch(LOOPBACK.asMatchPredicate())
                && !inherited.isGiven("mesh.gateway.loopback")) {
            arguments.add("--mesh.gateway.loopback=true");
        }
        arguments.addAll(dialScope(own, endpoints, nearby));
        arguments.addAll(overlay(own, endpoints));
        return new TemporarySettings(inherited.lines(), arguments, nearby);
    }

    /**
     * The link's mesh must not aim the node at addresses that are more private than the link's most public one. The link's own
     * private addresses are exceptions, because the user has been shown them, and so they open nothing else.
     */
    private static List<String> dialScope(FolderSettings own, List<Endpoint> endpoints, boolean nearby) {
        boolean looksOnLoopback = nearby && own.isOn("mesh.gateway.loopback");
        DialScope scope = looksOnLoopback
                ? DialScope.ANY
                : endpoints.stream()
                        .map(DialScope::of)
                        .max(Comparator.naturalOrder())
                        .orElse(DialScope.ANY);
        String exceptions = endpoints.stream()
                .filter(it -> DialScope.of(it) != DialScope.PUBLIC)
                .map(Endpoint::text)
                .collect(Collectors.joining(","));
        String setting =
                "--" + DialScope.SETTING + "=" + own.valueOf(DialScope.SETTING).orElse(scope.id());
        return exceptions.isEmpty()
                ? List.of(setting)
                : List.of(setting, "--mesh.gateway.dial-exceptions=" + exceptions);
    }

    private static Optional<Long> realmOf(ZoneLink link) {
        return link.contacts().stream()
                .map(Contact::realmTag)
                .findFirst()
                .or(() -> link.inviter().map(it -> it.record().facts().realmTag()));
    }

    /** A link with an onion address is also tried through this machine's daemon; a hidden user's only so. */
    private static List<String> overlay(FolderSettings own, List<Endpoint> endpoints) {
        Optional<String> network = endpoints.stream()
                .flatMap(it -> OverlayEndpoint.of(it).stream())
                .map(it -> it.network().carrier().id())
                .findFirst();
        if (network.isEmpty() && own.isHidden()) {
            throw new CtlFailure(
                    ExitCode.CONFIG,
                    "the node of " + own.data()
                            + " uses an overlay only, and without an onion address in the link a temporary node would reveal this machine's IP address;"
                            + " run your node in the sender's mesh, or accept that by naming an empty folder with --data");
        }
        return network.map(it -> List.of(
                        "--mesh.gateway.overlay.network=" + it, "--mesh.gateway.overlay.only=" + own.isHidden()))
                .orElse(List.of());
    }
}
