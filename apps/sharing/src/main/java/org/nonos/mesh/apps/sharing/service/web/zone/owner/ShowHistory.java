package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import java.util.Optional;
import org.nonos.mesh.admin.zone.HistoryJson;
import org.nonos.mesh.admin.zone.KeptVersionJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneHistory;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Lists the versions that can be restored. It needs the admin token.", adminOnly = true)
record ShowHistory(OwnerService owner) {

    @GetMapping("/zones/{zone}/history")
    Mono<HistoryJson> showHistory(@PathVariable String zone) {
        return ZoneCalls.call(() -> owner.history(zone))
                .map(history -> new HistoryJson(
                        history.versions().stream()
                                .map(it -> new KeptVersionJson(
                                        it.number().toString(),
                                        history.current().equals(Optional.of(it)),
                                        it.signedAtMillis(),
                                        it.entries(),
                                        it.bytes()))
                                .toList(),
                        (int) (ZoneHistory.KEPT_MILLIS / Intervals.DAY),
                        history.budgetBytes(),
                        history.storedBytes()));
    }
}
