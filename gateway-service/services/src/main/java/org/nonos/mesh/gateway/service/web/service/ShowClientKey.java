package org.nonos.mesh.gateway.service.web.service;

import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.expose.ClientKeyJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.expose.OnionServices;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

@ApiEndpoint(summary = "the key with which the owner of that service can let this node in")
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
                        ErrorCodes.BAD_SERVICE_ADDRESS, "A service is named by its address: 56 characters and .mesh."));
        return new ClientKeyJson(
                service.text(), services.clientKey(service).publicKey().hex());
    }
}
