package org.nonos.mesh.tests.acceptance;

import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;

/** Runs {@code tests/networks/story}, which says what it tries. Its commands give up on a mirror after a time, so they need the machine. */
@Tag("containers")
@Weight(Weight.ALONE)
class StoryIT {

    private static final Predicate<String> FOUR_LINES = line -> line.endsWith(" kept-ports");

    @Timeout(value = Script.MAX_MINUTES + 1, unit = TimeUnit.MINUTES)
    @TestFactory
    Stream<DynamicTest> story() throws Exception {
        return Script.scenarios("networks/story", FOUR_LINES);
    }

    @Tag("long")
    @Timeout(value = Script.MAX_MINUTES + 1, unit = TimeUnit.MINUTES)
    @TestFactory
    Stream<DynamicTest> variations() throws Exception {
        return Script.scenarios("networks/story", FOUR_LINES.negate());
    }
}
