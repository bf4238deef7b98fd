package org.nonos.mesh.kit.http;

import java.util.List;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The setting that all HTTP ports of a node share.
 *
 * @param httpHosts further host names that the ports for metrics, health, sites and the web mirror answer to
 */
@ConfigurationProperties("mesh")
public record HttpProperties(@DefaultValue List<String> httpHosts) {

    private static final Pattern NAME = Pattern.compile("(\\*\\.)?\\w[\\w.-]*(:\\d+)?");

    public HttpProperties {
        for (String host : httpHosts) {
            if (!NAME.matcher(host).matches()) {
                throw new IllegalArgumentException(
                        "mesh.http-hosts takes host names such as shop.example.org or *.example.org, but has \"" + host
                                + "\"");
            }
        }
    }
}
