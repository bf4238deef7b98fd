package org.nonos.mesh.gateway.service.web.mesh;

import java.util.List;
import org.nonos.mesh.admin.peer.PeerJson;
import org.nonos.mesh.admin.trust.TrustJson;
import org.nonos.mesh.local.gateway.LinkInfo;

/** Builds {@link PeerJson}. */
final class PeerMapper {

    private PeerMapper() {}

    static PeerJson linked(
            String onion, LinkInfo info, List<String> endpoints, String channel, long heardAt, TrustJson trust) {
        int rttMicros = info.getQuality().getRttMicros();
        return new PeerJson(
                onion,
                onion.substring(0, 8),
                true,
                info.getLink().getInbound(),
                info.getLink().getPostQuantum(),
                info.getLink().getRemoteAddress(),
                rttMicros == 0 ? null : rttMicros / 1000.0,
                info.getQuality().getBytesIn(),
                info.getQuality().getBytesOut(),
                info.getCircuits(),
                info.getPenalty(),
                endpoints,
                channel,
                heardAt,
                trust);
    }

    static PeerJson known(String onion, List<String> endpoints, String channel, long heardAt, TrustJson trust) {
        return new PeerJson(
                onion,
                onion.substring(0, 8),
                false,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                endpoints,
                channel,
                heardAt,
                trust);
    }
}
