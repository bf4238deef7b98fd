package org.nonos.mesh.gateway.service.web.event;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.event.OperatorEventJson;
import org.nonos.mesh.gateway.event.OperatorEventTable.KeptEvent;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.event.OperatorEventService;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.nonos.mesh.gateway.service.web.Paging;
import org.nonos.mesh.gateway.service.web.ThisNode;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Lists the operator events that this node has sent or received, most recently received first.")
final class ListOperatorEvents {
    private static final Pattern CURSOR = Pattern.compile("[0-9a-f]{16}");

    private final OperatorEventService events;
    private final ThisNode node;

    ListOperatorEvents(OperatorEventService events, ThisNode node) {
        this.events = events;
        this.node = node;
    }

    @GetMapping("/operator-events")
    Mono<Page<OperatorEventJson>> operatorEvents(
            @RequestParam(defaultValue = "50") int limit, @RequestParam(defaultValue = "") String cursor) {
        String after = Params.cursor(cursor, text -> Optional.of(text).filter(CURSOR.asMatchPredicate()));
        return Blocking.call(() -> page(limit, after));
    }

    private Page<OperatorEventJson> page(int limit, String after) {
        Page<KeptEvent> page = Paging.of(events.newestFirst(), ListOperatorEvents::byAge, limit, after);
        List<OperatorEventJson> items = page.items().stream()
                .map(kept -> OperatorEventMapper.of(
                        kept.event(), kept.heardAtMillis(), node.nodeId(), events.isPostQuantum(kept.event())))
                .toList();
        return new Page<>(items, page.nextCursor(), page.total());
    }

    private static String byAge(KeptEvent kept) {
        return HexFormat.of().toHexDigits(Long.MAX_VALUE - kept.arrival());
    }
}
