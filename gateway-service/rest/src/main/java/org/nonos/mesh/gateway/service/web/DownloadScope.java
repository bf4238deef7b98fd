package org.nonos.mesh.gateway.service.web;

import java.util.Optional;
import java.util.regex.Pattern;
import org.springframework.http.server.reactive.ServerHttpRequest;

/** Lists all that a download token may do. It is meant for a program that takes the releases of one label that the node follows. */
public final class DownloadScope {

    private static final String ATTRIBUTE = "mesh.download-label";
    private static final Pattern CONTENT = Pattern.compile(ApiEndpoint.ROOT + "/capsules/[0-9a-fA-F]{64}/content");

    private DownloadScope() {}

    /** Returns the label of the request's download token, if it has such a token. */
    public static Optional<String> labelOf(ServerHttpRequest request) {
        return Optional.ofNullable((String) request.getAttributes().get(ATTRIBUTE));
    }

    /** Marks the request and returns true if a token for this label may make it. The raw path counts, so no other spelling passes. */
    static boolean admit(ServerHttpRequest request, String label) {
        String path = request.getPath().value();
        request.getAttributes().put(ATTRIBUTE, label);
        return AdminGuard.onlyLooks(request)
                && (path.equals(ApiEndpoint.ROOT + "/follows/" + label)
                        || CONTENT.matcher(path).matches());
    }
}
