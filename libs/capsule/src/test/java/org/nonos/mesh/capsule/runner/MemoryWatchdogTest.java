package org.nonos.mesh.capsule.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.Arena;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class MemoryWatchdogTest {
    private static final long LIMIT_BYTES = 160 << 20;

    /** Takes native memory as V8 would, which no limit of the JVM covers. */
    static final class Greedy {
        public static void main(String[] args) throws InterruptedException {
            Arena.global().allocate(1);
            System.out.println(Confinement.enter(() -> MemoryWatchdog.start(LIMIT_BYTES)));
            Arena.global().allocate(LIMIT_BYTES).fill((byte) 1);
            Thread.sleep(Duration.ofMinutes(1));
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, architectures = "amd64")
    void aConfinedProcessEndsBeyondItsLimit() throws Exception {
        Process child = ConfinementTest.start(Greedy.class, "");

        assertThat(child.inputReader().lines()).contains("true");
        assertThat(child.waitFor()).isEqualTo(MemoryWatchdog.EXIT_STATUS);
    }
}
