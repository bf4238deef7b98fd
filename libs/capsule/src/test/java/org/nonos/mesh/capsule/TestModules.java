package org.nonos.mesh.capsule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Modules for tests, built from their sources. */
public final class TestModules {
    private TestModules() {}

    /** From a C file. */
    public static byte[] compiled(Path source, String... flags) throws Exception {
        return built(Stream.concat(
                        Stream.of("clang", "--target=wasm32-wasi", "-O2", source.toString(), "-lm"), Stream.of(flags))
                .toArray(String[]::new));
    }

    /** From the text format, unvalidated; the module gets a page of memory unless it has its own. */
    public static byte[] assembled(String fields) throws Exception {
        Path source = Files.writeString(
                Files.createTempFile("module", ".wat"),
                "(module " + fields + (fields.contains("(memory ") ? ")" : " (memory (export \"memory\") 1))"));
        try {
            return built("wat2wasm", "--enable-all", "--no-check", source.toString());
        } finally {
            Files.delete(source);
        }
    }

    /** The function that is run. */
    public static String start(String body) {
        return "(func $start (export \"_start\") " + body + ")";
    }

    private static byte[] built(String... command) throws Exception {
        assumeTrue(
                Stream.of("/usr/bin/clang", "/usr/bin/wat2wasm", "/usr/lib/wasm32-wasi")
                        .map(Path::of)
                        .allMatch(Files::exists),
                "skipped without Debian's clang, lld, wasi-libc, libclang-rt-dev-wasm32 and wabt");
        Path module = Files.createTempFile("module", ".wasm");
        try {
            Process tool = new ProcessBuilder(Stream.concat(Stream.of(command), Stream.of("-o", module.toString()))
                            .toList())
                    .redirectErrorStream(true)
                    .start();
            String said = new String(tool.getInputStream().readAllBytes(), UTF_8);
            assertThat(tool.waitFor()).as(said).isZero();
            return Files.readAllBytes(module);
        } finally {
            Files.deleteIfExists(module);
        }
    }

    /** Of files by their names. */
    public static byte[] zip(Map<String, byte[]> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> file : new TreeMap<>(files).entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }
}
