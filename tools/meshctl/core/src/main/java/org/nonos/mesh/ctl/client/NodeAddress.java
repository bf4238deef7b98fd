package org.nonos.mesh.ctl.client;

import java.net.URI;

/** Where a node's admin API answers, as people write it. */
final class NodeAddress {

    private NodeAddress() {}

    /** @return with a slash at its end */
    static URI parse(String typed) {
        String url = typed.strip();
        try {
            URI uri = URI.create(url.endsWith("/") ? url : url + "/");
            if (uri.getHost() != null && ("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))) {
                return uri;
            }
        } catch (IllegalArgumentException e) {
            // Said below, in words.
        }
        throw new CtlFailure(
                ExitCode.USAGE,
                "\"" + url + "\" is not a valid node address; use a URL like " + NodeClient.DEFAULT_URL);
    }
}
