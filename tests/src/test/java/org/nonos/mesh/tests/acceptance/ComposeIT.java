package org.nonos.mesh.tests.acceptance;

import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.nonos.mesh.tests.cluster.DockerHere;

/** Runs {@code tests/compose/run}, which says what it tries. */
@Tag("containers")
@Tag("images")
@Weight(Weight.ALONE)
class ComposeIT {

    @Timeout(value = Script.MAX_MINUTES + 1, unit = TimeUnit.MINUTES)
    @TestFactory
    Stream<DynamicTest> trials() throws Exception {
        DockerHere.missing().ifPresent(reason -> Assumptions.abort("The trials are skipped: " + reason + "."));
        DockerHere.buildImages();
        return Script.scenarios("compose/run");
    }
}
