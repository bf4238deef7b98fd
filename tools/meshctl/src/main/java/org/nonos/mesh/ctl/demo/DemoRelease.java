package org.nonos.mesh.ctl.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.SplittableRandom;

/** Describes one version of the demo's folder. Its program is random, so that only a patch can make an update small. */
record DemoRelease(int version) {

    static final int CHANGED_BYTES = 2_000;
    private static final int PROGRAM_BYTES = 3_000_000;

    void writeTo(Path folder) throws IOException {
        Files.createDirectories(folder);
        for (Map.Entry<String, byte[]> file : files().entrySet()) {
            Files.write(folder.resolve(file.getKey()), file.getValue());
        }
    }

    /** Returns whether the folder has every file of this version, byte for byte. */
    boolean isIn(Path folder) {
        return files().entrySet().stream().allMatch(file -> hasContent(folder.resolve(file.getKey()), file.getValue()));
    }

    private static boolean hasContent(Path file, byte[] content) {
        try {
            return Files.isRegularFile(file) && Arrays.equals(Files.readAllBytes(file), content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Map<String, byte[]> files() {
        byte[] program = new byte[PROGRAM_BYTES];
        new SplittableRandom(0).nextBytes(program);
        byte[] change = new byte[CHANGED_BYTES];
        new SplittableRandom(version).nextBytes(change);
        System.arraycopy(change, 0, program, PROGRAM_BYTES / 2, CHANGED_BYTES);
        return Map.of("shop.bin", program, "version.txt", (version + "\n").getBytes(UTF_8));
    }
}
