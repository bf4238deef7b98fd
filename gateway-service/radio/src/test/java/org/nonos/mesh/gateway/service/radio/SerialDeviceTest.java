package org.nonos.mesh.gateway.service.radio;

import static org.assertj.core.api.Assertions.assertThat;

import com.fazecast.jSerialComm.SerialPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SerialDeviceTest {

    /** In a JVM of its own, since a native library is loaded once. */
    static final class OpenPseudoTerminal {
        public static void main(String[] args) throws IOException {
            SerialDevice.open("/dev/ptmx", 115_200).close();
            System.out.println(Files.readString(Path.of("/proc/self/maps")));
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void nothingIsLoadedFromOrDeletedThroughTheSharedTemporaryFolder(@TempDir Path home, @TempDir Path temporary)
            throws Exception {
        Path key = Files.createFile(home.resolve("key"));
        Path shared = temporary.resolve("jSerialComm");
        Files.createDirectories(shared.resolve(SerialPort.class.getPackage().getImplementationVersion()));
        Files.createSymbolicLink(shared.resolve("link"), key);

        Process jvm = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "--enable-native-access=ALL-UNNAMED",
                        "-Djava.io.tmpdir=" + temporary,
                        "-Duser.home=" + home,
                        "-cp",
                        System.getProperty("java.class.path"),
                        OpenPseudoTerminal.class.getName())
                .redirectErrorStream(true)
                .start();
        List<String> mapped = jvm.inputReader().lines().toList();

        assertThat(jvm.waitFor()).as("%s", mapped).isZero();
        assertThat(key).exists();
        assertThat(mapped)
                .filteredOn(line -> line.contains("libjSerialComm"))
                .isNotEmpty()
                .allMatch(line -> line.contains(temporary + "/mesh-serial"));
        assertThat(temporary.toFile().list()).containsExactly("jSerialComm");
    }

    @ParameterizedTest
    @CsvSource({"Linux,aarch64", "Linux,arm", "Mac OS X,aarch64", "Mac OS X,x86_64", "Windows 11,amd64", "FreeBSD,amd64"
    })
    void theJarHasABuildForOtherPlatforms(String os, String architecture) {
        assertThat(SerialLibrary.resources(os, architecture)).anyMatch(it -> SerialPort.class.getResource(it) != null);
    }
}
