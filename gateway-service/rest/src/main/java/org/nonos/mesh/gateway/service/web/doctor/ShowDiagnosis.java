package org.nonos.mesh.gateway.service.web.doctor;

import java.util.List;
import java.util.stream.Stream;
import org.nonos.mesh.admin.node.CheckJson;
import org.nonos.mesh.admin.node.DiagnosisJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.health.DoctorCheck;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.gateway.service.network.ClockService;
import org.nonos.mesh.gateway.service.network.MappingService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.nonos.mesh.gateway.service.web.ThisNode;
import org.nonos.mesh.gateway.service.web.capsule.TransferListing;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.web.bind.annotation.GetMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Checks whether this node is reachable, whether its router forwards a port, whether its"
                + " clock is right, and what slows its fetches.")
final class ShowDiagnosis {

    private final LayerCalls layers;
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
            ObjectProvider<DoctorCheck> features) {
        this.features = features;
        this.layers = layers;
        this.node = node;
        this.links = links;
        this.mappings = mappings;
        this.clock = clock;
    }

    @GetMapping("/doctor")
    Mono<DiagnosisJson> diagnosis() {
        return TransferListing.all(layers)
                .onErrorReturn(List.of())
                .zipWith(
                        Blocking.call(this::checkFeatures),
                        (fetches, ofFeatures) -> new DiagnosisJson(Stream.concat(
                                        Stream.concat(network(), ofFeatures.stream()),
                                        fetches.stream()
                                                .filter(fetch -> fetch.endedAtMillis() == null)
                                                .map(fetch -> TransferCheck.of(
                                                        fetch,
                                                        links.isCapped(),
                                                        this::roundTripMillis,
                                                        node.clock().getAsLong())))
                                .toList()));
    }

    private List<CheckJson> checkFeatures() {
        return Stream.concat(features.orderedStream().flatMap(it -> it.run().stream()), SystemChecks.all())
                .toList();
    }

    private int roundTripMillis(String peer) {
        return links.find(Params.node(peer))
                .map(link -> link.figures().rttMicros() / 1_000)
                .orElse(0);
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
