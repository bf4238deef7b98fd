package org.nonos.mesh.ctl.publish;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.platform.file.UnixModes;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

@Tag("slow")
class ReleaseCacheTest {

    private static final PackingRules USUAL = new PackingRules(List.of(), false);
    private static final int FILE_BYTES = 100_000;

    @TempDir
    Path work;

    private final Map<Bytes32, byte[]> capsules = new HashMap<>();
    private Path folder;
    private long sentBytes;

    @BeforeEach
    void writeTheFolder() throws IOException {
        folder = Files.createDirectories(work.resolve("build"));
        Files.createDirectories(folder.resolve("empty folder"));
        Files.createFile(folder.resolve("empty"));
        for (String name : List.of("a", "bö", "c")) {
            write(name);
        }
    }

    private void write(String name) throws IOException {
        byte[] bytes = new byte[FILE_BYTES];
        new Random(capsules.size() + name.hashCode()).nextBytes(bytes);
        Files.write(folder.resolve(name), bytes);
    }

    /** Checks that the upload gives the capsule that packing all files gives. */
    private Source publish(PackingRules rules) throws IOException {
        ReleaseCache cache = ReleaseCache.open(work.resolve("cache"), false);
        try (Source source = Source.ofFolder(folder, rules, Source.Checks.FORMATS_ONLY, cache);
                Source whole = Source.ofFolder(folder, rules, Source.Checks.FORMATS_ONLY)) {
            byte[] body = source.body(_ -> {}).readAllBytes();
            byte[] capsule = source.base()
                    .map(it -> complete(capsules.get(it), ByteBuffer.wrap(body)))
                    .orElse(body);
            assertThat(capsule).isEqualTo(whole.body(_ -> {}).readAllBytes()).hasSize((int) source.length());
            sentBytes = body.length;
            capsules.put(Hashes.sha256(capsule), capsule);
            cache.save(Hashes.sha256(capsule));
            return source;
        }
    }

    private static byte[] complete(byte[] base, ByteBuffer pieces) {
        ByteArrayOutputStream capsule = new ByteArrayOutputStream();
        while (pieces.hasRemaining()) {
            byte[] literal = new byte[(int) pieces.getLong()];
            int offset = (int) pieces.getLong();
            int copied = (int) pieces.getLong();
            pieces.get(literal);
            capsule.writeBytes(literal);
            capsule.write(base, offset, copied);
        }
        return capsule.toByteArray();
    }

    @Test
    void onlyChangedFilesAreSentAndTheCapsuleStaysTheSame() throws IOException {
        assertThat(publish(USUAL).base()).isEmpty();
        FileTime time = Files.getLastModifiedTime(folder.resolve("bö"));
        write("bö");
        Files.setLastModifiedTime(folder.resolve("bö"), time);
        Files.delete(folder.resolve("a"));
        publish(USUAL);
        assertThat(sentBytes).isBetween((long) FILE_BYTES, FILE_BYTES + 2_000L);

        publish(USUAL);
        assertThat(sentBytes).isLessThan(2_000);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void linksAndModesSurviveTheCache() throws IOException {
        UnixModes.makeExecutable(folder.resolve("c"));
        Files.createSymbolicLink(folder.resolve("link"), Path.of("c"));
        publish(USUAL);
        UnixModes.makeExecutable(folder.resolve("a"));
        assertThat(publish(USUAL).base()).isPresent();
        assertThat(publish(new PackingRules(List.of(), List.of(), false, true)).base())
                .isPresent();
    }

    @Test
    void aKeyThatWasIncludedOnceIsJudgedAgainWithoutTheOption() throws IOException {
        Files.writeString(folder.resolve("key"), "-----BEGIN PRIVATE" + " KEY-----\n" + "A".repeat(64));
        assertThat(publish(new PackingRules(List.of(), true)).omitted()).isEmpty();
        assertThat(publish(USUAL).omitted()).containsOnlyKeys("key");
    }
}
