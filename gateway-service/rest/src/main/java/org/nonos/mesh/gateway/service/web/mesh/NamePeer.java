package org.nonos.mesh.gateway.service.web.mesh;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.peer.NewPeerNameJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.gateway.service.link.PeerNames;
import org.nonos.mesh.gateway.service.member.MemberService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.nonos.mesh.gateway.service.web.ThisNode;
import org.nonos.mesh.local.discovery.NodeRecordView;
import org.nonos.mesh.protocol.identity.NodeId;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Gives a node a name, which the page and `mesh` then show. No other node learns it."
                + " The status is 409 `name-taken` if another node has that name, or an address that begins like it.")
record NamePeer(PeerNames names, MemberService members, LayerCalls layers, Links links, ThisNode self) {

    @PutMapping("/peer-names/{node}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> name(@PathVariable String node, @RequestBody NewPeerNameJson asked) {
        NodeId named = Params.node(node);
        String name = Objects.requireNonNullElse(asked.name(), "");
        return MeshSnapshot.records(layers)
                .onErrorReturn(List.of())
                .flatMap(records -> Blocking.run(() -> {
                    if (knownAddresses(records)
                            .filter(address ->
                                    !address.equals(named.onionAddress().text()))
                            .anyMatch(address -> PeerNames.resembles(name, address))) {
                        throw CallFailure.conflict(
                                ErrorCodes.NAME_TAKEN,
                                "Another node's address begins like that name, so you could confuse the two. Choose a different name.");
                    }
                    switch (names.name(named, name)) {
                        case NAMED -> {}
                        case MALFORMED -> throw CallFailure.badRequest(ErrorCodes.BAD_REQUEST, PeerNames.RULE);
                        case TAKEN ->
                            throw new CallFailure(
                                    CallFailure.Kind.CONFLICT,
                                    ErrorCodes.NAME_TAKEN,
                                    "Another node has that name. Choose a different one, or first remove it with mesh peers unname.");
                        case FULL ->
                            throw CallFailure.conflict(
                                    ErrorCodes.LIMIT_REACHED,
                                    "At most " + PeerNames.MAX_NAMES + " nodes can have names; remove some.");
                    }
                }));
    }

    private Stream<String> knownAddresses(List<NodeRecordView> records) {
        return Stream.of(
                        Stream.of(self.onionAddress()),
                        records.stream().map(it -> Params.onion(it.getNodeId())),
                        links.all().stream().map(it -> it.peer().onionAddress().text()),
                        members.list().stream()
                                .map(it -> it.row().node().onionAddress().text()))
                .flatMap(addresses -> addresses);
    }
}
