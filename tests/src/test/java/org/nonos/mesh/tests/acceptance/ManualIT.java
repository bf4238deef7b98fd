package org.nonos.mesh.tests.acceptance;

import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;

/** Runs {@code tests/manual/run}, which types the examples of the README and the manual. */
@Tag("containers")
class ManualIT {

    @Timeout(value = Script.MAX_MINUTES + 1, unit = TimeUnit.MINUTES)
    @TestFactory
    Stream<DynamicTest> examples() throws Exception {
        return Script.scenarios("manual/run");
    }
}
