package org.nonos.mesh.install.migration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.migration.Migration;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Release 0.2.0 wrote neither origins nor stamps into a folder's listing, and release 0.3.0 did not list what it had adopted. */
record CompleteListings() implements Migration<Path> {

    @Override
    public int format() {
        return 1;
    }

    /** The second file is the journal of a switch that was interrupted. */
    @Override
    public void apply(Path state) throws IOException {
        complete(state.resolve("current.json"));
        complete(state.resolve("next.json"));
    }

    private static void complete(Path file) throws IOException {
        try {
            if (JsonMapper.shared().readTree(Files.readAllBytes(file)) instanceof ObjectNode listing
                    && !listing.has("adopted")) {
                listing.putIfAbsent("origins", listing.objectNode());
                listing.putIfAbsent("stamps", listing.objectNode());
                listing.putArray("adopted");
                DurableFiles.replace(file, JsonMapper.shared().writeValueAsBytes(listing));
            }
        } catch (NoSuchFileException | JacksonException _) {
            // The ordinary reader reports a damaged file.
        }
    }
}
