package org.nonos.mesh.gateway.service.web.event;

import org.nonos.mesh.admin.event.EventStatementJson;
import org.nonos.mesh.admin.event.NewOperatorEventJson;
import org.nonos.mesh.gateway.event.EventStatement;
import org.nonos.mesh.gateway.service.proof.EvidenceGuard;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;

@ApiEndpoint(
        summary =
                "Returns the line with which a capsule must begin if its [proof is to count for this event](../guides/events.md#require-a-proof). Nothing is sent.")
record ShowEventStatement(EvidenceGuard guard) {

    @PostMapping("/operator-events/statement")
    EventStatementJson statement(@RequestBody NewOperatorEventJson asked) {
        return new EventStatementJson(EventStatement.of(
                guard.realm().toArray(),
                guard.self(),
                OperatorEventChecks.type(asked),
                OperatorEventChecks.attributes(asked)));
    }
}
