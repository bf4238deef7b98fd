package org.nonos.mesh.kit.trace;

import java.net.URI;
import java.net.URISyntaxException;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Where this process sends its spans.
 *
 * @param endpoint the collector's URL, or empty to export nothing. A path that ends in /api/v2/spans gets Zipkin's format,
 *     and any other path gets OTLP over HTTP
 * @param sampleRate the fraction of admin requests whose spans are exported
 */
@ConfigurationProperties("mesh.tracing")
public record TracingProperties(
        @DefaultValue("") String endpoint,
        @DefaultValue("1") double sampleRate) {

    public TracingProperties {
        if (!(sampleRate >= 0 && sampleRate <= 1)) {
            throw new IllegalArgumentException(
                    "mesh.tracing.sample-rate must be between 0 and 1, but it is " + sampleRate);
        }
        endpoint = endpoint.isBlank() ? "" : complete(endpoint.strip().replaceFirst("/+$", ""));
    }

    /** The URL appears in logs and in the list of settings, so it may hold no credentials. */
    private static String complete(String text) {
        try {
            URI url = new URI(text);
            if (text.matches("https?://[^@?#]+") && url.getHost() != null && url.getPort() <= 65_535) {
                return url.getPath().isEmpty() ? text + "/v1/traces" : text;
            }
        } catch (URISyntaxException e) {
            // This exception would quote the URL, so the message below replaces it.
        }
        throw new IllegalArgumentException("mesh.tracing.endpoint must be a URL such as http://jaeger:4318/v1/traces,"
                + " without a password, a query or an underscore in the host name");
    }

    boolean usesZipkin() {
        return endpoint.endsWith("/api/v2/spans");
    }
}
