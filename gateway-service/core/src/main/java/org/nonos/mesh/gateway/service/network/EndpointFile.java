package org.nonos.mesh.gateway.service.network;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.TypedEndpoints;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the node's public endpoint by the file's path each time, so it follows the links that Kubernetes swaps. One thread uses it at a time. */
final class EndpointFile {
    private static final Logger LOG = LoggerFactory.getLogger(EndpointFile.class);
    private static final int MAX_BYTES = 1_024;

    private final Path path;
    private Optional<String> endpoint = Optional.empty();
    private boolean warned;

    EndpointFile(Path path) {
        this.path = path;
    }

    /** Returns nothing if the file is missing or empty, and the previous endpoint while the file is unusable. */
    Optional<String> read(int defaultPort) {
        try {
            endpoint = TypedEndpoints.read(List.of(text()), defaultPort)
                    .asOptional()
                    .filter(all -> all.size() <= 1)
                    .orElseThrow(() -> new IOException("it must hold one endpoint, like 192.0.2.1:40511"))
                    .stream()
                    .map(Endpoint::text)
                    .findFirst();
            warned = false;
        } catch (IOException e) {
            if (!warned) {
                LOG.warn("{} is unusable, so the node's endpoints stay as they are: {}", path, e.getMessage());
            }
            warned = true;
        }
        return endpoint;
    }

    private String text() throws IOException {
        try (InputStream in = Files.newInputStream(path)) {
            return new String(in.readNBytes(MAX_BYTES), StandardCharsets.UTF_8);
        } catch (NoSuchFileException _) {
            return "";
        }
    }
}
