package org.nonos.mesh.ctl.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.nonos.mesh.ctl.client.FolderLock;
import org.nonos.mesh.ctl.client.NodeClient;

/**
 * The user's node, which may be stopped or may never have run.
 *
 * @param remote whether it was named by address or token; no temporary node replaces such a node
 */
public record OwnNode(Path data, boolean remote, Supplier<NodeClient> connector) {

    public boolean exists() {
        return !Files.notExists(data.resolve("gateway/admin-token"));
    }

    public boolean isStopped() {
        return !remote
                && switch (FolderLock.of(data)) {
                    case HELD -> false;
                    case FREE -> true;
                    case UNKNOWN -> !exists() || !isReady();
                };
    }

    public boolean isReady() {
        try (NodeClient client = connector.get()) {
            return client.ready();
        }
    }
}
