package org.nonos.mesh.capsule.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ConfinementTest {
    /** Java code in the place of a module that has broken out of the engine. */
    static final class Escaped {
        public static void main(String[] args) {
            List<Callable<?>> tries = List.of(
                    () -> Files.readString(Path.of(args[0])),
                    SocketChannel::open,
                    () -> new ProcessBuilder("true").start());
            System.out.println(tries.stream().map(Escaped::works).toList());
            System.out.println(Confinement.enter(() -> {}));
            System.out.println(tries.stream().map(Escaped::works).toList());
        }

        private static boolean works(Callable<?> it) {
            try {
                return it.call() != null;
            } catch (Exception e) {
                return false;
            }
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, architectures = "amd64")
    void noFileNoSocketAndNoProcessAfterwards(@TempDir Path folder) throws IOException {
        Process child = start(
                Escaped.class,
                Files.writeString(folder.resolve("key"), "secret").toString());
        assertThat(child.inputReader().lines())
                .containsSubsequence("[true, true, true]", "true", "[false, false, false]");
    }

    static Process start(Class<?> program, String argument) throws IOException {
        return new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:-UsePerfData",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        program.getName(),
                        argument)
                .redirectErrorStream(true)
                .start();
    }
}
