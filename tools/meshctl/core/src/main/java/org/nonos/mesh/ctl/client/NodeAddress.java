package org.nonos.mesh.ctl.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.regex.Pattern;
import org.nonos.mesh.protocol.discovery.Endpoint;

/** Where a node's admin API answers, as people write it. */
final class NodeAddress {

    /** Some Kubernetes clusters give public addresses to their Services, although no packet for them leaves the cluster. */
    private static final Pattern IN_CLUSTER = Pattern.compile("(?i)[a-z][\\w-]*|.*\\.svc(\\..*)?");

    @FunctionalInterface
    interface Resolver {
        InetAddress[] resolve(String host) throws UnknownHostException;
    }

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

    /** Refuses an address to which the token would cross the internet in clear, which happens before any redirect to HTTPS. */
    static URI requirePrivateOrTls(URI address, Resolver resolver) {
        String host = address.getHost();
        if (address.getScheme().equals("http")
                && !IN_CLUSTER.matcher(host).matches()
                && isOnTheInternet(host, resolver)) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    host
                            + " has a public address, so http:// would send the token in clear; use https:// or an ssh tunnel,"
                            + " and in a cluster the Service's name with .svc");
        }
        return address;
    }

    private static boolean isOnTheInternet(String host, Resolver resolver) {
        try {
            for (InetAddress address : resolver.resolve(host)) {
                if (!new Endpoint(address.getHostAddress().split("%", -1)[0], 1).isLocal()
                        && NetworkInterface.getByInetAddress(address) == null) {
                    return true;
                }
            }
            return false;
        } catch (IOException _) {
            // The request fails for the same reason, and reports it.
            return false;
        }
    }
}
