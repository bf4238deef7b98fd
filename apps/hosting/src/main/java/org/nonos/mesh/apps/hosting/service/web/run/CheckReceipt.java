package org.nonos.mesh.apps.hosting.service.web.run;

import org.nonos.mesh.admin.run.RerunJson;
import org.nonos.mesh.apps.hosting.service.runtime.RecordService;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Repeats the run that an `executed` receipt names, and compares the results. This may take"
                + " minutes.")
final class CheckReceipt {

    private final RecordService records;

    CheckReceipt(RecordService records) {
        this.records = records;
    }

    @PostMapping("/receipts/{id}/rerun")
    Mono<RerunJson> check(@PathVariable String id, @RequestParam(defaultValue = "") String allow) {
        return Blocking.call(() -> records.check(Params.id(id, "receipt"), allow));
    }
}
