package org.nonos.mesh.tests.acceptance;

import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;

/** Runs {@code tests/networks/islands}, which asserts deadlines in real time. */
@Tag("containers")
@Weight(Weight.ALONE)
class IslandsIT {
    @Timeout(value = Script.MAX_MINUTES + 1, unit = TimeUnit.MINUTES)
    @TestFactory
    Stream<DynamicTest> aFleetOfFiveKeepsWorking() throws Exception {
        return Script.scenarios("networks/islands");
    }
}
