package org.nonos.mesh.apps.hosting.service.runtime.migration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.nonos.mesh.gateway.service.migration.GatewayData;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.migration.Migration;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Release 0.1.0 did not store when a capsule took its address. That was no later than the last change of the file, so this time counts. */
record DateHostedCapsules() implements Migration<GatewayData> {

    private static final String STARTED = "startedAtMillis";

    @Override
    public int format() {
        return 17;
    }

    @Override
    public void apply(GatewayData data) throws IOException {
        Path file = data.folder().resolve("capsules.json");
        JsonNode capsules;
        try {
            capsules = JsonMapper.shared().readTree(Files.readAllBytes(file));
        } catch (NoSuchFileException | JacksonException _) {
            // The ordinary reader reports a damaged file.
            return;
        }
        long changedAtMillis = Files.getLastModifiedTime(file).toMillis();
        JsonNode before = capsules.deepCopy();
        for (JsonNode capsule : capsules) {
            if (capsule instanceof ObjectNode fields && !fields.hasNonNull(STARTED)) {
                fields.put(STARTED, changedAtMillis);
            }
        }
        if (!capsules.equals(before)) {
            DurableFiles.replace(file, JsonMapper.shared().writeValueAsBytes(capsules));
        }
    }
}
