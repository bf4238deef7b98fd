package org.nonos.mesh.gateway.service.web.service;

import org.nonos.mesh.admin.expose.ServicesJson;
import org.nonos.mesh.gateway.service.expose.ExposeHandler;
import org.nonos.mesh.gateway.service.socks.SocksServer;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.springframework.web.bind.annotation.GetMapping;

@ApiEndpoint(
        summary = "Lists the services that this node exposes, and the SOCKS address through which programs"
                + " reach other nodes' services.")
final class ListServices {

    private final ExposeHandler services;
    private final SocksServer socks;

    ListServices(ExposeHandler services, SocksServer socks) {
        this.services = services;
        this.socks = socks;
    }

    @GetMapping("/services")
    ServicesJson services() {
        return new ServicesJson(
                socks.address(), services.all().stream().map(ServiceMapper::of).toList());
    }
}
