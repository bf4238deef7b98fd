package org.nonos.mesh.capsule.zip;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.protocol.wire.Bytes32;

/** The JDK writes these archives, and marks them as made on DOS. Each file holds its own name. */
class ZipIndexTest {

    private static byte[] zip(String... names) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (String name : names) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write(name.getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    private static ZipIndex index(byte[] zip) {
        return ZipIndex.read(ArchiveBytes.of(zip), Bytes32.ZERO).asOptional().orElseThrow();
    }

    private static Optional<String> findFile(byte[] zip, String typed) {
        return ZipIndex.findFile(ArchiveBytes.of(zip), typed)
                .asOptional()
                .orElseThrow()
                .map(ZipMember::name);
    }

    @ParameterizedTest
    @CsvSource({
        "./a, a",
        "a//b/./c, a/b/c",
        "./a/, a/",
        "./, ''",
        ".\\a\\b, a/b",
        "a\\, a/",
        "a/b\\c, a/b\\c",
        "..a/.b, ..a/.b"
    })
    void aMemberIsFoundByItsPathAndStillByItsName(String name, String path) throws IOException {
        ZipIndex index = index(zip(name));

        assertThat(index.at(path)).map(ZipMember::name).contains(name);
        assertThat(index.find(name)).map(ZipMember::path).contains(path);
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1, false"})
    void aUnicodePathFieldCountsIfItBelongsToTheName(int error, boolean counts) throws IOException {
        String name = "\u043e\u0442\u0447\u0451\u0442.txt";
        Charset codePage = Charset.forName("IBM866");
        CRC32 crc = new CRC32();
        crc.update(name.getBytes(codePage));
        byte[] text = name.getBytes(UTF_8);
        ZipEntry entry = new ZipEntry(name);
        entry.setExtra(ByteBuffer.allocate(9 + text.length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putShort((short) 0x7075)
                .putShort((short) (5 + text.length))
                .put((byte) 1)
                .putInt((int) crc.getValue() + error)
                .put(text)
                .array());
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes, codePage)) {
            zip.putNextEntry(entry);
        }

        assertThat(findFile(bytes.toByteArray(), name).isPresent()).isEqualTo(counts);
    }

    @Test
    void aTypedPathMayHaveADotOrAccentsInTheOtherForm() throws IOException {
        String composed = "caf\u00e9";
        String decomposed = "cafe\u0301";

        assertThat(findFile(zip("a"), "./a")).contains("a");
        assertThat(findFile(zip(decomposed), composed)).contains(decomposed);
        assertThat(findFile(zip(composed), decomposed)).contains(composed);
        assertThat(findFile(zip(decomposed, composed), composed)).contains(composed);
        assertThat(findFile(zip("a/"), "a/")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2, 5, 3, ''", "1, 5, 3, too-large", "2, 4, 3, too-large", "2, 5, 2, bad-zip"})
    void eachLimitIsExact(int members, long bytes, long fileBytes, String code) throws IOException {
        // Five bytes are stated in all, and DEFLATE stores two bytes more than each of these files has.
        ZipLimits limits = new ZipLimits(members, bytes, fileBytes + 2, false);

        assertThat(ZipIndex.read(ArchiveBytes.of(zip("ab", "cde")), Bytes32.ZERO, limits)
                        .refusalCode())
                .isEqualTo(code);
    }

    @Test
    void theLimitForUnpackingGrowsWithTheArchive() {
        assertThat(ZipLimits.unpacking(1_000).maxBytes()).isEqualTo(256L << 20);
        assertThat(ZipLimits.unpacking(20_000_000).maxBytes()).isEqualTo(2_000_000_000L);
    }

    @Test
    void aFileThatUnderstatesItsSizeYieldsNoMoreThanItStates() throws IOException {
        byte[] zip = zip("a".repeat(60_000));
        ByteBuffer fields = ByteBuffer.wrap(zip).order(ByteOrder.LITTLE_ENDIAN);
        fields.putInt(fields.getInt(zip.length - 6) + 24, 10);
        ZipIndex index = index(zip);
        ByteArrayOutputStream written = new ByteArrayOutputStream();

        try (InputStream in = index.members().findFirst().orElseThrow().openChecked(index.archive())) {
            assertThatThrownBy(() -> in.transferTo(written)).isInstanceOf(ZipException.class);
        }
        assertThat(written.size()).isLessThanOrEqualTo(10);
    }

    @Test
    void unusedBytesAfterCompressedDataAreDamage() throws IOException {
        byte[] zip = zip("a");
        ByteBuffer fields = ByteBuffer.wrap(zip).order(ByteOrder.LITTLE_ENDIAN);
        int storedBytesAt = fields.getInt(zip.length - 6) + 20;
        fields.putInt(storedBytesAt, fields.getInt(storedBytesAt) + 1);
        ZipIndex index = index(zip);

        try (InputStream in = index.at("a").orElseThrow().openChecked(index.archive())) {
            assertThatThrownBy(in::readAllBytes).hasMessage("its file a is damaged");
        }
    }

    @Test
    @Tag("slow")
    void theCountMayWrapAroundInAnArchiveWithoutZip64() throws IOException {
        int count = 0x1_0002;
        byte[] zip64 = zip(IntStream.range(0, count).mapToObj(String::valueOf).toArray(String[]::new));
        // The end record takes the place of the ZIP64 record and its locator.
        int endAt = zip64.length - 22 - 20 - 56;
        byte[] zip = Arrays.copyOf(zip64, endAt + 22);
        System.arraycopy(zip64, zip64.length - 22, zip, endAt, 22);
        ByteBuffer.wrap(zip)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putShort(endAt + 8, (short) 2)
                .putShort(endAt + 10, (short) 2);

        assertThat(index(zip).size()).isEqualTo(count);
    }
}
