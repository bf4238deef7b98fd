package org.nonos.mesh.tests.acceptance;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@code tests/folders-in-use}, which says what it tries. */
@Tag("containers")
class FoldersInUseIT {
    @Test
    void aWatchAndItsFollowerCopeWithPermissionsLimitsAndSmallOrMissingDisks() throws IOException {
        try (TestMesh mesh = TestMesh.of(2).allProcesses().start()) {
            mesh.awaitLinked();
            Typed.other(
                            "env",
                            "JAVA_HOME=" + System.getProperty("java.home"),
                            "./folders-in-use",
                            mesh.node(1).folder(),
                            mesh.node(2).folder())
                    .done();
        }
    }
}
