package org.nonos.mesh.admin.peer;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.trust.TrustJson;

/** A node that this one knows. What is only known of linked peers is null for others. */
public record PeerJson(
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
        TrustJson trust) {}
