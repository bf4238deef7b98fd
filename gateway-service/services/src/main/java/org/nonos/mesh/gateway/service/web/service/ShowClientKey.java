package org.nonos.mesh.gateway.service.web.service;

import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.expose.ClientKeyJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.expose.OnionServices;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

@ApiEndpoint(summary = "Returns the key that the owner of that service needs to give this node access.")
final class ShowClientKey {

    private final OnionServices services;

    ShowClientKey(OnionServices services) {
        this.services = services;
    }

    @GetMapping("/services/client-keys/{address}")
    ClientKeyJson clientKey(@PathVariable String address) {
        ServiceAddress service = ServiceAddress.parse(address)
                .asOptional()
                .orElseThrow(() -> CallFailure.badRequest(
                        ErrorCodes.BAD_SERVICE_ADDRESS,
                        "Give the service's address, which has 56 characters followed by .mesh."));
        return new ClientKeyJson(
                service.text(), services.clientKey(service).publicKey().hex());
    }
}
