package org.nonos.mesh.onion;

import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Assumptions;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Vectors that others published: read from the folder that CONTRIBUTING.md describes, and skipped if none is named. */
public final class PublishedVectors {

    private static final String FOLDER =
            System.getProperty("published.vectors", System.getenv().getOrDefault("PUBLISHED_VECTORS", ""));

    private PublishedVectors() {}

    public static JsonNode read(String name) {
        Assumptions.assumeFalse(
                FOLDER.isEmpty(), "Set PUBLISHED_VECTORS to the folder that CONTRIBUTING.md describes.");
        // A relative name starts at the top of the repository, not in this module.
        return new JsonMapper().readTree(Path.of("../..").resolve(FOLDER).resolve(name));
    }

    public static byte[] hex(JsonNode node) {
        return HexFormat.of().parseHex(node.asString());
    }
}
