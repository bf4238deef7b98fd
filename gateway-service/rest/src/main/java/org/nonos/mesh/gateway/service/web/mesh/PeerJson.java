package org.nonos.mesh.gateway.service.web.mesh;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.service.web.trust.TrustJson;
import org.nonos.mesh.local.gateway.LinkInfo;

/** A node that this one knows. What is only known of linked peers is null for others. */
record PeerJson(
        String onionAddress,
        String shortName,
        boolean linked,
        @Nullable Boolean inbound,
        @Nullable Boolean postQuantum,
        @Nullable String remoteAddress,
        @Nullable Double rttMillis,
        @Nullable Long bytesIn,
        @Nullable Long bytesOut,
        @Nullable Integer circuits,
        @Nullable Integer penalty,
        List<String> endpoints,
        String channel,
        long heardAtMillis,
        TrustJson trust) {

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
