package org.nonos.mesh.tests.acceptance;

import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;

/** Runs {@code tests/networks/run}, which says what it tries. */
@Tag("containers")
@Weight(Weight.WAITING)
class HomeNetworksIT {

    private static final Predicate<String> PUNCHING =
            line -> line.startsWith("punching ") || line.startsWith("defaults ");

    @Timeout(value = Script.MAX_MINUTES + 1, unit = TimeUnit.MINUTES)
    @TestFactory
    Stream<DynamicTest> networks() throws Exception {
        return Script.scenarios("networks/run", PUNCHING);
    }

    @Tag("long")
    @Timeout(value = Script.MAX_MINUTES + 1, unit = TimeUnit.MINUTES)
    @TestFactory
    Stream<DynamicTest> routersAndLimits() throws Exception {
        return Script.scenarios("networks/run", PUNCHING.negate());
    }
}
