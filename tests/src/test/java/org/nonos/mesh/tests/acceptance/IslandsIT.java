package org.nonos.mesh.tests.acceptance;

import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;

/** Runs {@code tests/networks/islands}, which asserts deadlines in real time. */
@Tag("containers")
@Weight(Weight.ALONE)
class IslandsIT {

    /** These take a site, a publisher and the only public node away. The other scenarios repeat that with the remaining nodes. */
    private static final Predicate<String> EACH_KIND =
            line -> line.matches("fleet (site-a-cut-off|laptop-off|office-off)");

    @Timeout(value = Script.MAX_MINUTES + 1, unit = TimeUnit.MINUTES)
    @TestFactory
    Stream<DynamicTest> aFleetOfFiveKeepsWorking() throws Exception {
        return Script.scenarios("networks/islands", EACH_KIND);
    }

    @Tag("long")
    @Timeout(value = Script.MAX_MINUTES + 1, unit = TimeUnit.MINUTES)
    @TestFactory
    Stream<DynamicTest> withEachOtherNodeAndSiteAway() throws Exception {
        return Script.scenarios("networks/islands", EACH_KIND.negate());
    }
}
