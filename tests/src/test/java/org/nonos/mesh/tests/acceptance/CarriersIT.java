package org.nonos.mesh.tests.acceptance;

import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;

/** Runs {@code tests/radio/run} and {@code tests/overlay/run}, which say what they try. */
@Timeout(value = Script.MAX_MINUTES + 1, unit = TimeUnit.MINUTES)
@Tag("containers")
@Weight(Weight.WAITING)
class CarriersIT {

    @TestFactory
    Stream<DynamicTest> radio() throws Exception {
        return Script.scenarios("radio/run");
    }

    @TestFactory
    Stream<DynamicTest> overlay() throws Exception {
        return Script.scenarios("overlay/run");
    }

    @Test
    void hiddenNodesFetchOverAnyoneWhereAPersonHasAgreedToItsTerms() throws Exception {
        Script.run("overlay/run", "anyone");
    }
}
