package org.nonos.mesh.gateway.service.web.mesh;

import java.util.concurrent.CompletableFuture;
import org.nonos.mesh.admin.node.StatusJson;
import org.nonos.mesh.gateway.service.LayersHealth;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.link.BanStore;
import org.nonos.mesh.gateway.service.realm.RealmService;
import org.nonos.mesh.gateway.service.web.ThisNode;
import org.nonos.mesh.gateway.service.web.health.HealthService;
import org.springframework.beans.factory.BeanFactory;
import reactor.core.publisher.Mono;

/** Lets a test ask a gateway's status endpoint over other connections to the layers. */
public final class ShowStatusAccess {
    private ShowStatusAccess() {}

    public static CompletableFuture<StatusJson> status(BeanFactory gateway, LayerCalls calls) {
        HealthService health = new HealthService(calls, gateway.getBean(LayersHealth.class), _ -> Mono.empty());
        return new ShowStatus(
                        calls,
                        gateway.getBean(ThisNode.class),
                        health,
                        gateway.getBean(RealmService.class),
                        gateway.getBean(BanStore.class))
                .status()
                .toFuture();
    }
}
