package org.nonos.mesh.gateway.service.web.doctor;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.admin.node.CheckJson;
import org.nonos.mesh.admin.node.DiagnosisJson;
import org.nonos.mesh.gateway.service.attach.Attachments;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.health.DoctorCheck;
import org.nonos.mesh.gateway.service.link.HostLookup;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.gateway.service.link.PeerNames;
import org.nonos.mesh.gateway.service.member.MemberService;
import org.nonos.mesh.gateway.service.network.ClockService;
import org.nonos.mesh.gateway.service.network.MappingService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.nonos.mesh.gateway.service.web.ThisNode;
import org.nonos.mesh.gateway.service.web.capsule.TransferListing;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Checks whether this node is reachable, whether its router forwards a port, whether its clock is"
                + " right, and what slows its fetches.")
final class ShowDiagnosis {

    private static final int PING_WAIT_MILLIS = 1_500;

    private final LayerCalls layers;
    private final MemberRates rates;
    private final PeerNames names;
    private final Attachments attachments;
    private final ThisNode node;
    private final Links links;
    private final MappingService mappings;
    private final ClockService clock;
    private final ObjectProvider<DoctorCheck> features;

    ShowDiagnosis(
            Links links,
            MappingService mappings,
            ClockService clock,
            LayerCalls layers,
            ThisNode node,
            MemberService members,
            PeerNames names,
            Attachments attachments,
            ObjectProvider<DoctorCheck> features) {
        this.rates = new MemberRates(links, members);
        this.names = names;
        this.attachments = attachments;
        this.features = features;
        this.layers = layers;
        this.node = node;
        this.links = links;
        this.mappings = mappings;
        this.clock = clock;
    }

    @GetMapping("/doctor")
    Mono<DiagnosisJson> diagnosis(@RequestParam(defaultValue = "false") boolean measure) {
        return Mono.zip(
                        TransferListing.all(layers).onErrorReturn(List.of()),
                        Blocking.call(this::checkFeatures),
                        Blocking.call(() -> speeds(measure)))
                .map(parts -> new DiagnosisJson(Stream.of(
                                network(),
                                inviters(),
                                NetworkChecks.largePackets(links.failedWith(LinkEnd.LARGE_PACKETS_LOST).stream()
                                                .map(this::nameOf)
                                                .toList())
                                        .stream(),
                                parts.getT3().check().stream(),
                                parts.getT2().stream(),
                                transfers(parts.getT1(), parts.getT3()))
                        .flatMap(checks -> checks)
                        .toList()));
    }

    private Stream<CheckJson> inviters() {
        return links.lookups().entrySet().stream()
                .filter(it -> links.lastFailure(it.getKey()).isPresent())
                .map(it -> new CheckJson(
                        "inviter",
                        "There is no link with " + nameOf(it.getKey()) + ". " + HostLookup.explain(it.getValue()),
                        HostLookup.REMEDY + " This node keeps looking that name up."));
    }

    private Stream<CheckJson> transfers(List<TransferJson> fetches, PeerSpeeds speeds) {
        return fetches.stream()
                .filter(fetch -> fetch.endedAtMillis() == null)
                .map(fetch -> TransferCheck.of(
                        fetch, links.isCapped(), speeds, node.clock().getAsLong()));
    }

    private List<CheckJson> checkFeatures() {
        return Stream.concat(features.orderedStream().flatMap(it -> it.run().stream()), SystemChecks.all())
                .toList();
    }

    private PeerSpeeds speeds(boolean measure) {
        Map<NodeId, Integer> roundTrips =
                links.measureRoundTrips(PING_WAIT_MILLIS).join();
        if (measure && !attachments.isSavingTraffic()) {
            rates.measure(roundTrips);
        }
        return new PeerSpeeds(byAddress(roundTrips), byAddress(rates.recent()), peer -> nameOf(Params.node(peer)));
    }

    private static Map<String, Integer> byAddress(Map<NodeId, Integer> figures) {
        return figures.entrySet().stream()
                .collect(Collectors.toMap(it -> it.getKey().onionAddress().text(), Map.Entry::getValue));
    }

    private String nameOf(NodeId peer) {
        return names.all().getOrDefault(peer, peer.shortName());
    }

    private Stream<CheckJson> network() {
        if (links.isHidden()) {
            return Stream.of(new CheckJson(
                    "links",
                    links.all().size() + " over the overlay, which is this node's only way in or out.",
                    links.all().isEmpty()
                            ? "Run mesh overlay to check the daemon. The node also needs an invitation that contains"
                                    + " an onion address."
                            : ""));
        }
        return Stream.of(
                NetworkChecks.links(links),
                NetworkChecks.reach(links, false),
                NetworkChecks.reach(links, true),
                NetworkChecks.router(mappings.last(), mappings.awaitsInvitation(), links.port()),
                NetworkChecks.clock(clock, links));
    }
}
