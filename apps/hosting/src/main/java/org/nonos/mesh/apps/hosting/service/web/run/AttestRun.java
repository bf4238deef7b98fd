package org.nonos.mesh.apps.hosting.service.web.run;

import org.nonos.mesh.admin.receipt.ReceiptJson;
import org.nonos.mesh.apps.hosting.service.runtime.RecordService;
import org.nonos.mesh.apps.hosting.service.runtime.RunTable;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.nonos.mesh.gateway.service.web.receipt.ReceiptMapper;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Publishes the run's record, including its arguments, environment, input and input"
                + " files, and creates a receipt for it. The receipt's `capsuleId` identifies the record.")
final class AttestRun {

    private final RunTable runs;
    private final RecordService records;

    AttestRun(RunTable runs, RecordService records) {
        this.runs = runs;
        this.records = records;
    }

    @PostMapping("/runs/{id}/receipt")
    @ResponseStatus(HttpStatus.CREATED)
    Mono<ReceiptJson> attest(@PathVariable String id) {
        return Blocking.call(
                () -> ReceiptMapper.of(records.attest(runs.find(id)).getReceipt()));
    }
}
