package org.nonos.mesh.apps.sharing.service.web.zone.reader;

import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.admin.zone.TargetJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.ReaderService;
import org.nonos.mesh.apps.sharing.zone.reader.LookupMode;
import org.nonos.mesh.apps.sharing.zone.reader.ReadTable;
import org.nonos.mesh.apps.sharing.zone.remote.DirectChoice;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Looks up a link or name without leaving a public trace.")
record OpenRead(ReaderService reader) {

    @PostMapping("/reads")
    Mono<ReadJson> openRead(
            @RequestParam(defaultValue = "false") boolean stale,
            @RequestParam(defaultValue = "false") boolean whole,
            @RequestParam(required = false) @Nullable Boolean direct,
            @RequestParam(defaultValue = "false") boolean follow,
            @RequestParam(defaultValue = "false") boolean recheck,
            @RequestParam(defaultValue = "false") boolean listed,
            @RequestBody TargetJson body) {
        if (whole && Boolean.TRUE.equals(direct)) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST,
                    "The options direct and whole cannot be combined, because a direct read bypasses the"
                            + " cache that a whole read needs; leave out one of the two.");
        }
        DirectChoice choice = whole ? DirectChoice.CIRCUITS : DirectChoice.of(direct);
        LookupMode full = follow ? LookupMode.FOLLOW : LookupMode.SINGLE;
        LookupMode hidden = recheck ? LookupMode.RECHECK : full;
        LookupMode mode = listed ? LookupMode.LISTED : hidden;
        return ZoneCalls.call(() -> switch (reader.open(ZoneCalls.text(body), stale, whole, choice, mode)) {
            case ReaderService.Opened.Files(ReadTable.Read read) ->
                ReadMapper.of(read, reader.reads().confirmedTimeMillis());
            case ReaderService.Opened.Label label ->
                ReadMapper.of(label, reader.reads().confirmedTimeMillis());
        });
    }
}
