package org.nonos.mesh.ctl.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.install.unpack.Unpacking;

/** Every refusal here comes from the plan, before anything is written. */
class UnpackingTest {

    private static byte[] zip(Map<String, byte[]> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> file : new TreeMap<>(files).entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }

    private static Unpacking plan(byte[] zip) throws IOException {
        return Unpacking.plan(ArchiveBytes.of(zip), true);
    }

    @Test
    void theRoomCountsExpandedBlocksAndFoldersThatAreNotListed() throws IOException {
        Unpacking plan = plan(zip(Map.of("a/b/one", new byte[1], "a/b/two", new byte[4_097], "a/c/", new byte[0])));

        assertThat(plan.bytes()).isEqualTo(4_098);
        // The files take three blocks, and so do the folders a, a/b and a/c.
        assertThat(plan.diskBytes()).isEqualTo(6 * 4_096);
    }

    @Test
    void aBombOfEmptyFoldersIsRefused() throws IOException {
        byte[] zip = zip(IntStream.range(0, 40)
                .boxed()
                .collect(Collectors.toMap(i -> i + "/d".repeat(2_000), _ -> new byte[0])));

        assertThatThrownBy(() -> plan(zip)).hasMessage("it expands to more than 256 MiB");
    }

    @Test
    void filesThatShareTheirBytesAreRefused() throws IOException {
        byte[] noise = new byte[10_000];
        new Random(1).nextBytes(noise);
        byte[] zip = zip(Map.of("a", noise, "b", new byte[0]));
        ByteBuffer fields = ByteBuffer.wrap(zip).order(ByteOrder.LITTLE_ENDIAN);
        int first = fields.getInt(zip.length - 6);
        // The second record gets everything but the name from the first.
        System.arraycopy(zip, first, zip, first + 46 + 1, 46);

        assertThatThrownBy(() -> plan(zip)).hasMessageContaining("overlap");
    }

    @Test
    void aFileThatIsAlsoAFolderIsRefusedWhateverSortsBetweenThem() throws IOException {
        byte[] zip = zip(Map.of("a", new byte[0], "a-b", new byte[0], "a/b", new byte[0]));

        assertThatThrownBy(() -> plan(zip)).hasMessageContaining("a/b needs a folder");
    }
}
