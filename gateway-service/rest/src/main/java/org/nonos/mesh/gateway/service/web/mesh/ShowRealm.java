package org.nonos.mesh.gateway.service.web.mesh;

import java.util.List;
import java.util.Locale;
import org.nonos.mesh.admin.node.RealmJson;
import org.nonos.mesh.admin.node.RealmMemberJson;
import org.nonos.mesh.gateway.realm.Member;
import org.nonos.mesh.gateway.service.realm.RealmService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.springframework.web.bind.annotation.GetMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Returns whether the mesh is closed, and the fingerprints of the realm keys that this node and each other member accept.")
record ShowRealm(RealmService realm) {

    @GetMapping("/realm")
    Mono<RealmJson> showRealm() {
        return Blocking.call(realm::view)
                .map(view -> new RealmJson(
                        realm.isClosed(),
                        view.keys(),
                        view.fileProblem().orElse(null),
                        view.complete(),
                        view.members().stream()
                                .map(it -> toMember(it, view.keys()))
                                .toList()));
    }

    private static RealmMemberJson toMember(Member member, List<String> own) {
        return new RealmMemberJson(
                member.node().onionAddress().text(),
                member.state(own).name().toLowerCase(Locale.ROOT),
                member.keys(),
                member.linked(),
                member.reportedAtMillis().orElse(null));
    }
}
