package org.nonos.mesh.gateway.service.web.zone.owner;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.admin.zone.HistoryJson;
import org.nonos.mesh.admin.zone.KeptVersionJson;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.zone.Intervals;
import org.nonos.mesh.gateway.zone.message.PackChunk;
import org.nonos.mesh.gateway.zone.node.NodeRoles;
import org.nonos.mesh.gateway.zone.owner.OwnedZone;
import org.nonos.mesh.gateway.zone.owner.ZoneHistory;
import org.nonos.mesh.zone.Snapshot;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "the versions that can be restored; admin token only", adminOnly = true)
record ShowHistory(NodeRoles roles) {

    @GetMapping("/zones/{zone}/history")
    Mono<HistoryJson> showHistory(@PathVariable String zone) {
        return ZoneCalls.call(() -> {
            OwnedZone owned = roles.typed().requireOwned(zone);
            Optional<Snapshot> files = owned.content().files();
            ZoneHistory history = roles.owned().history();
            List<ZoneHistory.Version> versions = history.of(owned.hash());
            Optional<ZoneHistory.Version> current = versions.stream()
                    .filter(it -> files.equals(Optional.of(it.files())))
                    .findFirst();
            return new HistoryJson(
                    versions.stream()
                            .map(it -> new KeptVersionJson(
                                    it.number().toString(),
                                    current.equals(Optional.of(it)),
                                    it.signedAtMillis(),
                                    it.entries(),
                                    it.bytes()))
                            .toList(),
                    (int) (ZoneHistory.KEPT_MILLIS / Intervals.DAY),
                    history.budgetBytes(),
                    PackChunk.BYTES
                            * owned.head().packs().stream()
                                    .mapToLong(pack -> roles.owned().packs().storedChunks(owned.hash(), pack))
                                    .sum());
        });
    }
}
