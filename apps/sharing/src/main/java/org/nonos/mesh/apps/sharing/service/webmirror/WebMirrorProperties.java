package org.nonos.mesh.apps.sharing.service.webmirror;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.gateway.service.feature.FeatureSettings;
import org.nonos.mesh.gateway.service.feature.ListeningPort;
import org.nonos.mesh.kit.http.AllowedHosts;
import org.nonos.mesh.zone.WebAddress;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings of the web mirror.
 *
 * @param url the public https address at which a proxy forwards to the listener; empty: nothing listens
 * @param contact how visitors reach the operator, such as a mail address
 * @param address the IP address of the listener, which only the proxy should reach
 * @param port of the listener
 * @param maxConnections from the proxy; one visitor may keep an eighth of them busy
 * @param requestsPerSecond of one visitor; a request is for at most 1 MiB
 * @param bytesPerSecond to all visitors together; 0: no limit
 * @param proxies how many addresses the operator's proxies append to X-Forwarded-For
 */
@ConfigurationProperties("mesh.gateway.web")
public record WebMirrorProperties(
        @DefaultValue("") String url,
        @DefaultValue("") String contact,
        @DefaultValue("127.0.0.1") String address,
        @DefaultValue("8650") int port,
        @DefaultValue("256") int maxConnections,
        @DefaultValue("200") int requestsPerSecond,
        @DefaultValue("0") long bytesPerSecond,
        @DefaultValue("1") int proxies)
        implements FeatureSettings {
    public WebMirrorProperties {
        require(
                url.isEmpty() || WebAddress.of(url).isPresent(),
                "url must be an https address in lower case, such as https://files.example.org");
        require(
                url.isEmpty() || (!contact.isBlank() && contact.length() <= 200),
                "contact must tell visitors where to report abuse, in up to 200 characters");
        require(
                NetUtil.isValidIpV4Address(address) || NetUtil.isValidIpV6Address(address),
                "address must be an IP address, such as 127.0.0.1");
        require(port >= 0 && port <= 65_535, "port must be 0 to 65535");
        require(maxConnections >= 8 && maxConnections <= 10_000, "max-connections must be 8 to 10000");
        require(proxies >= 1 && proxies <= 8, "proxies must be 1 to 8");
        require(requestsPerSecond >= 1, "requests-per-second must be at least 1");
        require(bytesPerSecond == 0 || bytesPerSecond >= 100_000, "bytes-per-second must be 0, or at least 100000");
    }

    private static void require(boolean valid, String rule) {
        if (!valid) {
            throw new IllegalArgumentException("mesh.gateway.web." + rule);
        }
    }

    Optional<WebAddress> publicAddress() {
        return WebAddress.of(url);
    }

    /** Returns the names that the listener answers to. It is empty beyond loopback, where a proxy may use any name of this machine. */
    Optional<AllowedHosts> hosts(AllowedHosts listed) {
        return Optional.of(listed.with(List.of(url.replaceFirst("^https://([^/]*).*", "$1"))))
                .filter(_ -> bind().getAddress().isLoopbackAddress());
    }

    InetSocketAddress bind() {
        return new InetSocketAddress(InetAddress.ofLiteral(address), port);
    }

    @Override
    public List<ListeningPort> listeningPorts() {
        return url.isEmpty()
                ? List.of()
                : List.of(new ListeningPort("mesh.gateway.web.address", "mesh.gateway.web.port", bind(), true));
    }
}
