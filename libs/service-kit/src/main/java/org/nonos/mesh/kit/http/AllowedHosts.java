package org.nonos.mesh.kit.http;

import io.netty.util.NetUtil;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The host names that a private HTTP port answers to. A web page can point its own name at this machine (DNS rebinding), and the browser
 * then lets it read the answers. Such a request always carries the page's name, so IP addresses and {@code localhost} need no entry.
 *
 * @param names are host names, or patterns such as {@code *.example.org} that stand for all names below a domain
 */
public record AllowedHosts(List<String> names) {

    public static final AllowedHosts LOCAL = new AllowedHosts(List.of());

    /** This is the body of an answer with the status 421. */
    public static final String REFUSAL =
            "This port does not answer to that host name. Use 127.0.0.1, or list the name in the node's setting mesh.http-hosts.\n";

    public AllowedHosts {
        names = names.stream().map(AllowedHosts::hostOf).toList();
    }

    /** Returns a list that also has these names, which may have ports. */
    public AllowedHosts with(Collection<String> more) {
        return new AllowedHosts(Stream.concat(names.stream(), more.stream()).toList());
    }

    /** Judges the header {@code Host}. A request without one passes, because no browser sends such a request. */
    public boolean admits(@Nullable String header) {
        if (header == null) {
            return true;
        }
        String host = hostOf(header);
        return isAddress(host)
                || host.equals("localhost")
                || host.endsWith(".localhost")
                || names.stream()
                        .anyMatch(it -> it.startsWith("*.") ? host.endsWith(it.substring(1)) : host.equals(it));
    }

    public static boolean isAddress(String host) {
        return NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host);
    }

    /** Returns the host of a header in lower case, without port, brackets and final dot. It is empty if there is none. */
    public static String hostOf(@Nullable String header) {
        String text = header == null ? "" : header.toLowerCase(Locale.ROOT);
        if (text.startsWith("[")) {
            return text.substring(1, Math.max(1, text.indexOf(']')));
        }
        int colon = text.indexOf(':');
        String host = colon < 0 ? text : text.substring(0, colon);
        return host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
    }
}
