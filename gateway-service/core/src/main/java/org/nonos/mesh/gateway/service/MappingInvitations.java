package org.nonos.mesh.gateway.service;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.feature.InvitationFilter;
import org.nonos.mesh.gateway.service.network.MappingService;
import org.nonos.mesh.gateway.service.network.NetworkWatch;
import org.nonos.mesh.local.discovery.DiscoveryGrpc;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.Invitation;

/** Has the router forward the link port when this node first invites somebody, and puts the router's address into that invitation. */
record MappingInvitations(MappingService mappings, LayerCalls layers, InvitationFilter next)
        implements InvitationFilter {

    private static final int ATTEMPTS = 16;

    /** Discovery hears of the address after the next look at the network. */
    private static final Duration PAUSE = Duration.ofMillis(NetworkWatch.LOOK_MILLIS / 8);

    @Override
    public String inviting(String uri) {
        return next.inviting(
                mappings.inviting().map(outside -> naming(outside, uri)).orElse(uri));
    }

    private String naming(Endpoint outside, String first) {
        String uri = first;
        for (int attempt = 0; attempt < ATTEMPTS && !names(uri, outside); attempt++) {
            LockSupport.parkNanos(PAUSE.toNanos());
            uri = layers.discovery(DiscoveryGrpc.DiscoveryStub::invite, Empty.getDefaultInstance(), LayerCalls.QUICK)
                    .map(it -> it.getUri())
                    .blockOptional()
                    .orElse(first);
        }
        return uri;
    }

    private static boolean names(String uri, Endpoint endpoint) {
        return Invitation.parse(uri)
                .asOptional()
                .filter(it -> it.endpoints().contains(endpoint))
                .isPresent();
    }

    @Override
    public <T> T accepting(String pasted, Supplier<T> discovery) {
        return next.accepting(pasted, discovery);
    }
}
