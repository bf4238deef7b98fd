package org.nonos.mesh.apps.hosting.service.web.run.state;

import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.hosting.service.runtime.SiteNameTable;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.nonos.mesh.protocol.capsule.CapsuleDescription;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Reserves a capsule name for the site in a local folder, which is identified by the"
                + " SHA-256 of its path. The status is 409 if another folder has the name, unless `replace` is set.")
record ClaimSiteName(SiteNameTable names) {

    @PutMapping("/runtime/site-names")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    Mono<Void> claimSiteName(
            @RequestParam String name,
            @RequestParam String folder,
            @RequestParam(defaultValue = "false") boolean replace) {
        CapsuleDescription.textProblem(name, "1").ifPresent(problem -> {
            throw CallFailure.badRequest(ErrorCodes.BAD_REQUEST, problem);
        });
        Bytes32 hash = Bytes32.of(Params.id(folder, "folder").toByteArray());
        return Blocking.run(() -> {
            if (!names.claim(name, hash, replace)) {
                throw CallFailure.conflict(
                        ErrorCodes.NAME_TAKEN, "A site from another folder has that name; choose another.");
            }
        });
    }
}
