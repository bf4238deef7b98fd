package org.nonos.mesh.gateway.service.web.zone.reader;

import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.admin.zone.TargetJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.zone.ZoneCalls;
import org.nonos.mesh.gateway.zone.node.ReaderService;
import org.nonos.mesh.gateway.zone.reader.LookupMode;
import org.nonos.mesh.gateway.zone.reader.ReadTable;
import org.nonos.mesh.gateway.zone.remote.DirectChoice;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "looks a link or name up, and leaves no public trace. stale: an expired version will do; whole: all of the zone is fetched first, so that no mirror sees which part is read; direct: true reads from one mirror without relays, so it sees this node; false overrides what is remembered; follow: the zone is read again and again, so its circuits use vanguards; recheck: like follow, and one node's word that nothing has changed is enough")
record OpenRead(ReaderService reader) {

    @PostMapping("/reads")
    Mono<ReadJson> openRead(
            @RequestParam(defaultValue = "false") boolean stale,
            @RequestParam(defaultValue = "false") boolean whole,
            @RequestParam(required = false) @Nullable Boolean direct,
            @RequestParam(defaultValue = "false") boolean follow,
            @RequestParam(defaultValue = "false") boolean recheck,
            @RequestBody TargetJson body) {
        if (whole && Boolean.TRUE.equals(direct)) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST,
                    "A direct read stays out of the cache, which a whole read needs; leave out one of the two.");
        }
        DirectChoice choice = whole ? DirectChoice.CIRCUITS : DirectChoice.of(direct);
        LookupMode full = follow ? LookupMode.FOLLOW : LookupMode.SINGLE;
        LookupMode mode = recheck ? LookupMode.RECHECK : full;
        return ZoneCalls.call(() -> switch (reader.open(ZoneCalls.text(body), stale, whole, choice, mode)) {
            case ReaderService.Opened.Files(ReadTable.Read read) ->
                ReadMapper.of(read, reader.reads().confirmedTimeMillis());
            case ReaderService.Opened.Label label ->
                ReadMapper.of(label, reader.reads().confirmedTimeMillis());
        });
    }
}
