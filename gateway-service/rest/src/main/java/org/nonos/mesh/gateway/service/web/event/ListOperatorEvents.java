package org.nonos.mesh.gateway.service.web.event;

import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.event.OperatorEventJson;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.event.OperatorEventService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Lists the operator events that this node has sent or received, most recently received first.")
final class ListOperatorEvents {
    private static final Pattern CURSOR = Pattern.compile("[0-7][0-9a-f]{15}");

    private final OperatorEventService events;

    ListOperatorEvents(OperatorEventService events) {
        this.events = events;
    }

    @GetMapping("/operator-events")
    Mono<Page<OperatorEventJson>> operatorEvents(
            @RequestParam(defaultValue = "50") int limit, @RequestParam(defaultValue = "") String cursor) {
        String before = Params.cursor(cursor, text -> Optional.of(text).filter(CURSOR.asMatchPredicate()));
        return events.newest(
                before.isEmpty() ? Long.MAX_VALUE : HexFormat.fromHexDigitsToLong(before), Params.limit(limit));
    }
}
