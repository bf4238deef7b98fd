package org.nonos.mesh.tests.acceptance;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code tests/networks/run}, which says what it tries. */
@Tag("containers")
class HomeNetworksIT {

    @Test
    @Timeout(value = 31, unit = TimeUnit.MINUTES)
    void nodesLinkBehindRoutersAndLiveThroughMovesOutagesAndWrongClocks(@TempDir Path folder) throws Exception {
        Script.run(folder, 30, "networks/run");
    }
}
