package org.nonos.mesh.zone;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.capsule.SizeClasses;
import org.nonos.mesh.protocol.wire.Bytes32;

/** What updates and ranges cost at real sizes. The module's tests have a heap of 64 MiB. */
@Tag("slow")
class LargeZoneTest {

    private static final long GENERATION_BYTES = 4L * ShardLayout.CHUNK_BYTES;

    private final Random random = new Random(1);
    private final DiskPacks packs;

    LargeZoneTest(@TempDir Path folder) {
        packs = new DiskPacks(folder);
    }

    private static ZoneEntry file(long bytes) {
        return new ZoneEntry("file", ZoneEntry.Kind.FILE, bytes);
    }

    private static ZoneWriter.Result share(ZoneWriter writer, long bytes, InputStream content) throws IOException {
        writer.add(file(bytes), content);
        return writer.finishSingleFile();
    }

    private static long checksum(InputStream in) throws IOException {
        CRC32 sum = new CRC32();
        new CheckedInputStream(in, sum).transferTo(OutputStream.nullOutputStream());
        return sum.getValue();
    }

    private static long report(String what, long bytes) {
        System.out.println(what + ": " + bytes + " bytes");
        return bytes;
    }

    @Test
    void anInsertionStoresItselfAndOnePack() throws IOException {
        long size = Long.getLong("zone.bytes", 100_000_000);
        long grown = size + size / 100;
        Supplier<InputStream> changed = () -> new SequenceInputStream(Collections.enumeration(List.of(
                new NoiseStream(0, size / 3),
                new NoiseStream(2 * size, size / 100),
                new NoiseStream(size / 3, size - size / 3))));
        ZoneWriter writer = ZoneWriter.create(packs, random);
        writer.expect(size);
        ZoneWriter.Result first = share(writer, size, new NoiseStream(0, size));
        ZoneWriter.Result second = share(ZoneWriter.update(packs.open(first), packs, random), grown, changed.get());

        List<Bytes32> added = new ArrayList<>(second.snapshot().packs());
        added.removeAll(first.snapshot().packs());
        assertThat(report("insertion", packs.storedBytes(added)))
                .isEqualTo(second.addedBytes())
                .isBetween(size / 100, size / 50 + Math.max(4 << 20, size / 28));
        assertThat(checksum(packs.open(second).read(file(grown), 0, grown))).isEqualTo(checksum(changed.get()));
    }

    @Test
    void oneByteOfOneGibCostsUnderAGeneration() throws IOException {
        long size = 1L << 30;
        ZoneWriter.Result version = share(ZoneWriter.create(packs, random), size, new NoiseStream(0, size));
        assertThat(packs.file(version.snapshot().packs().getFirst())).hasSize(size);
        for (long offset : List.of(0L, size / 2, size - 1)) {
            assertThat(packs.open(version).read(file(size), offset, 1).read())
                    .isEqualTo(new NoiseStream(offset, 1).read());
            assertThat(report("one byte", packs.fetchedBytes)).isLessThan(GENERATION_BYTES);
        }
    }

    @Test
    void amongManyFilesOneCostsAboutAGenerationAndARenameOneMinimalPack() throws IOException {
        ZoneWriter.Result first = manyFiles(ZoneWriter.create(packs, random), false);
        long worst = 0;
        for (int i = 0; i < 100_000; i += 2_439) {
            assertReads(packs.open(first), name(i), content(i));
            worst = Math.max(worst, packs.fetchedBytes);
        }
        assertThat(report("one file", worst)).isLessThanOrEqualTo(GENERATION_BYTES * 3 / 2);

        ZoneWriter.Result second = manyFiles(ZoneWriter.update(packs.open(first), packs, random), true);
        assertThat(report("rename", second.addedBytes())).isEqualTo(SizeClasses.LEAST_BYTES);
        ZoneReader reader = packs.open(second);
        assertThat(reader.entryCount()).isEqualTo(100_001);
        assertReads(reader, "z", TestZone.noise(1_000_000, -1));
        for (int i = 0; i < 100_000; i++) {
            assertReads(reader, name(i), content(i));
        }
    }

    /** One large file is the first or, renamed, the last, which moves all the others. */
    private static ZoneWriter.Result manyFiles(ZoneWriter writer, boolean renamed) throws IOException {
        if (!renamed) {
            add(writer, "a", TestZone.noise(1_000_000, -1));
        }
        for (int i = 0; i < 100_000; i++) {
            add(writer, name(i), content(i));
        }
        if (renamed) {
            add(writer, "z", TestZone.noise(1_000_000, -1));
        }
        return writer.finish();
    }

    private static String name(int number) {
        return "photo-" + (100_000 + number) + "-" + HexFormat.of().formatHex(TestZone.noise(8, number)) + ".jpg";
    }

    private static byte[] content(int number) {
        return TestZone.noise(number % 400, number);
    }

    private static void add(ZoneWriter writer, String path, byte[] content) throws IOException {
        writer.add(new ZoneEntry(path, ZoneEntry.Kind.FILE, content.length), new ByteArrayInputStream(content));
    }

    private static void assertReads(ZoneReader reader, String path, byte[] content) throws IOException {
        ZoneEntry entry = reader.find(path).orElseThrow();
        assertThat(reader.read(entry, 0, entry.bytes()).readNBytes(content.length + 1))
                .isEqualTo(content);
    }
}
