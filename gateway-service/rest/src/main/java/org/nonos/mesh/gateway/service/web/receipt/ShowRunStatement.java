package org.nonos.mesh.gateway.service.web.receipt;

import org.nonos.mesh.admin.receipt.RunStatementJson;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.proof.EvidenceGuard;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.ThisNode;
import org.nonos.mesh.proof.receipt.HostRun;
import org.nonos.mesh.proof.receipt.RunStatement;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

@ApiEndpoint(
        summary =
                "Returns the line with which the [evidence for the host's run](../guides/host.md#attach-a-proof) of this capsule must begin.")
record ShowRunStatement(EvidenceGuard evidence, ThisNode self) {

    @GetMapping("/capsules/{id}/run-statement")
    RunStatementJson runStatement(@PathVariable String id) {
        RunStatement statement = evidence.statement(Params.capsule(id), self.cycle());
        return new RunStatementJson(statement.text(), statement.cycle(), statement.cycle() + HostRun.LIFETIME_CYCLES);
    }
}
