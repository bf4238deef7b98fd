package org.nonos.mesh.apps.hosting.service.web.run.state;

import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.hosting.service.runtime.HostedCapsules;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

@ApiEndpoint(
        summary = "Returns what a served capsule wrote to standard error, and why requests failed. At most"
                + " the last MiB is returned.")
final class ReadCapsuleLog {

    private final HostedCapsules hosted;

    ReadCapsuleLog(HostedCapsules hosted) {
        this.hosted = hosted;
    }

    @GetMapping("/runtime/capsules/{id}/logs")
    ResponseEntity<byte[]> log(@PathVariable String id) {
        return ResponseEntity.ok()
                .contentType(MediaType.APPLICATION_OCTET_STREAM)
                .body(
                        hosted.log(Params.capsule(id))
                                .orElseThrow(
                                        () -> CallFailure.notFound(
                                                ErrorCodes.NOT_RUNNING,
                                                "This node serves no such capsule. Run mesh capsule ps to list those that it serves.")));
    }
}
