package org.nonos.mesh.zone;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/** The web mirror's reader in Node.js; {@code reader/test/driver.ts} has its commands. The process ends with this JVM. */
final class BrowserReader {
    private static final Process NODE = start();

    private BrowserReader() {}

    private static Process start() {
        try {
            Process build = new ProcessBuilder("../../apps/sharing/reader/build", "target/reader")
                    .redirectErrorStream(true)
                    .start();
            String output = new String(build.getInputStream().readAllBytes(), UTF_8);
            assertThat(build.onExit().join().exitValue()).as(output).isZero();
            return new ProcessBuilder("node", "target/reader/driver.mjs")
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @throws ZoneException with the reader's code */
    static String ask(String command, Object... arguments) throws IOException {
        NODE.outputWriter()
                .append(Stream.of(arguments).map(it -> " " + word(it)).collect(Collectors.joining("", command, "\n")))
                .flush();
        String answer = NODE.inputReader().readLine();
        if (answer.startsWith("refused ")) {
            throw new ZoneException(answer.substring("refused ".length()), answer);
        }
        assertThat(answer).startsWith("ok ");
        return answer.substring("ok ".length());
    }

    static void open(Snapshot snapshot, DiskPacks packs) throws IOException {
        ByteWriter content = new ByteWriter();
        snapshot.write(content);
        ask("open", content.toArray(), packs.file(Bytes32.ZERO).getParent());
    }

    static String word(Object value) {
        return switch (value) {
            case Number number -> number.toString();
            case byte[] bytes -> HexFormat.of().formatHex(bytes);
            default -> word(value.toString().getBytes(UTF_8));
        };
    }
}
