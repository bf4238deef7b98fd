package org.nonos.mesh.gateway.service.web.mesh;

import java.util.Comparator;
import java.util.Map;
import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.peer.MemberJson;
import org.nonos.mesh.gateway.member.Ground;
import org.nonos.mesh.gateway.member.MemberRow;
import org.nonos.mesh.gateway.member.PresenceTable;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.link.PeerNames;
import org.nonos.mesh.gateway.service.member.MemberService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.nonos.mesh.gateway.service.web.Paging;
import org.nonos.mesh.protocol.identity.NodeId;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Lists the [members](../peers.md), and says for each whether it is linked, since when and why.")
record ListMembers(MemberService members, PeerNames names) {

    @GetMapping("/members")
    Mono<Page<MemberJson>> listMembers(
            @RequestParam(defaultValue = "50") int limit, @RequestParam(defaultValue = "") String cursor) {
        String after = Params.nodeCursor(cursor);
        return Blocking.call(members::list).map(all -> {
            Map<NodeId, String> named = names.all();
            return Paging.of(
                    all.stream()
                            .map(it -> toJson(it, named))
                            .sorted(Comparator.comparing(MemberJson::onionAddress))
                            .toList(),
                    MemberJson::onionAddress,
                    limit,
                    after);
        });
    }

    private static MemberJson toJson(PresenceTable.Listed member, Map<NodeId, String> names) {
        MemberRow row = member.row();
        return new MemberJson(
                row.node().onionAddress().text(),
                names.getOrDefault(row.node(), ""),
                row.presence().id(),
                row.sinceMillis(),
                member.reason(),
                member.explanation(),
                row.release(),
                member.grounds().stream().map(Ground::id).toList());
    }
}
