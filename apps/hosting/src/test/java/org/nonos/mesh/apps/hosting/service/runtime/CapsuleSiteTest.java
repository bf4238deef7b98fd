package org.nonos.mesh.apps.hosting.service.runtime;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.apps.hosting.service.site.Site;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.protocol.wire.Hashes;

/** Archives that the JDK has written. */
class CapsuleSiteTest {

    private static byte[] zip(Map<String, String> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.setComment("behind the directory");
            for (Map.Entry<String, String> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue().getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    private static Optional<CapsuleSite> open(byte[] zip) throws IOException {
        return CapsuleSite.open(Hashes.sha256(zip), ArchiveBytes.of(zip));
    }

    @Test
    @Tag("slow")
    void eachOfAHundredThousandFilesIsFound() throws IOException {
        Map<String, String> files = new HashMap<>(Map.of("index.html", "", "größe/", ""));
        IntStream.range(0, 100_000).forEach(i -> files.put("größe/" + i, "file " + i));
        Site site = open(zip(files)).orElseThrow();
        for (int i = 0; i < 100_000; i++) {
            assertThat(site.find("größe/" + i)).map(Site.Entry::bytes).contains((long) ("file " + i).length());
        }
        assertThat(site.open(site.find("größe/98765").orElseThrow(), 6, 3)).hasContent("876");
        assertThat(site.find("größe")).map(Site.Entry::folder).contains(true);
        assertThat(site.find("größe/100000")).isEmpty();
    }

    @Test
    void capsuleJsonDecidesKindAndFolder() throws IOException {
        Site site = open(zip(Map.of("capsule.json", "{\"as\":\"site\",\"folder\":\"./www/\"}", "www/a", "a")))
                .orElseThrow();
        assertThat(site.find("a")).isPresent();
        assertThat(site.find("capsule.json")).isEmpty();
        assertThat(open(zip(Map.of("capsule.json", "{\"as\":\"web\"}", "index.html", ""))))
                .isEmpty();
        assertThat(open("\0asm".getBytes(UTF_8))).isEmpty();
    }

    @Test
    @Tag("slow")
    void whatIsWrongIsNamed() throws IOException {
        byte[] two = zip(Map.of("index.html", "1", "indey.html", "2"));
        Map.of(
                        "index.html appears twice",
                        new String(two, ISO_8859_1).replace("indey", "index").getBytes(ISO_8859_1),
                        "damaged",
                        Arrays.copyOf(two, two.length - 30),
                        "../a has a path outside",
                        zip(Map.of("../a", "")),
                        "64 MiB",
                        zip(Map.of("index.html", " ".repeat((64 << 20) + 1))),
                        "no files in",
                        zip(Map.of("capsule.json", "{\"as\":\"site\",\"folder\":\"www\"}")))
                .forEach((said, zip) -> assertThatThrownBy(() -> open(zip))
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining(said));
    }

    @Test
    void namesMayBeginWithADotAsBsdtarWritesThem() throws IOException {
        Site site = open(zip(Map.of("./", "", "./index.html", "home"))).orElseThrow();
        assertThat(site.open(site.find("index.html").orElseThrow(), 0, 4)).hasContent("home");
        assertThat(open(zip(Map.of("./capsule.json", "{\"as\":\"site\",\"folder\":\"www\"}", "./www/a", "")))
                        .orElseThrow()
                        .find("a"))
                .isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"IBM437", "UTF-8"})
    void aNameWithoutTheUtf8FlagIsFound(String encoding) throws IOException {
        assertThat(siteWith(new ZipArchiveEntry("café.html"), encoding).find("café.html"))
                .isPresent();
    }

    @Test
    void aLinkIsNotServedAsTheNameOfItsTarget() throws IOException {
        ZipArchiveEntry link = new ZipArchiveEntry("200.html");
        link.setUnixMode(0120777);
        Site site = siteWith(link, "UTF-8");
        assertThat(site.find("200.html")).isEmpty();
        assertThat(site.find("index.html")).isPresent();
    }

    @Test
    void storedLinksAreFollowedOnlyWithinTheArchive() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipArchiveOutputStream zip = new ZipArchiveOutputStream(bytes)) {
            for (String line : List.of(
                    "capsule.json>settings",
                    "settings={\"as\":\"site\",\"folder\":\"www\"}",
                    "www>dist",
                    "dist/v2/=",
                    "dist/v2/a=page",
                    "dist/latest>v2",
                    "dist/b>latest/a",
                    "dist/absolute>/dist/v2/a",
                    "dist/up>../../dist/v2/a",
                    "dist/loop>loop")) {
                String[] parts = line.split("[>=]", 2);
                ZipArchiveEntry entry = new ZipArchiveEntry(parts[0]);
                entry.setUnixMode(line.contains(">") ? 0120777 : 0644);
                zip.putArchiveEntry(entry);
                zip.write(parts[1].getBytes(UTF_8));
                zip.closeArchiveEntry();
            }
        }
        Site site = open(bytes.toByteArray()).orElseThrow();

        assertThat(site.open(site.find("b").orElseThrow(), 0, 4)).hasContent("page");
        assertThat(site.find("latest")).contains(new Site.Entry("latest", true, 0));
        assertThat(site.find("latest/a")).contains(new Site.Entry("latest/a", false, 4));
        for (String path : List.of("absolute", "up", "loop", "../settings")) {
            assertThat(site.find(path)).as(path).isEmpty();
        }
    }

    private static Site siteWith(ZipArchiveEntry other, String encoding) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipArchiveOutputStream zip = new ZipArchiveOutputStream(bytes)) {
            zip.setEncoding(encoding);
            zip.setUseLanguageEncodingFlag(false);
            for (ZipArchiveEntry entry : List.of(new ZipArchiveEntry("index.html"), other)) {
                zip.putArchiveEntry(entry);
                zip.closeArchiveEntry();
            }
        }
        return open(bytes.toByteArray()).orElseThrow();
    }
}
