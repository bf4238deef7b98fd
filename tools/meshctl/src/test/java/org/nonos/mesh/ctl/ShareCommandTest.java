package org.nonos.mesh.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import javax.imageio.ImageIO;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.ctl.file.QrSheet;
import org.nonos.mesh.ctl.view.QrText;
import org.nonos.mesh.zone.RootKey;

class ShareCommandTest extends WithFakeZone {

    private static String zone(String state) {
        return "{\"zoneId\":\"z\",\"link\":\"%s\",\"version\":\"2.1\",\"state\":\"%s\",\"mirrors\":[\"m\"]}"
                .formatted(LINK, state);
    }

    @Test
    void aFolderGoesInZoneOrderWithoutSecretsAndOnlyTheLinkIsPrinted() throws IOException {
        String longName = "a/" + "n".repeat(200);
        Files.createDirectories(work.resolve("a/empty"));
        for (String name : List.of(longName, "a.txt", ".env")) {
            Files.writeString(work.resolve(name), "x");
        }
        assertThat(Files.createFile(work.resolve("run")).toFile().setExecutable(true))
                .isTrue();
        node.on("POST zones?name=blog&seconds=1209600&background=true", 201, zone("placing"))
                .on("GET zones/z", 200, zone("mirrored"));

        Ran ran = done(mesh("share", work.toString(), "--as", "Blog", "--for", "2 weeks"));

        assertThat(ran.out()).isEqualTo(LINK + "\n");
        assertThat(ran.err()).contains("leaving out .env", "1 copy on a mirror");
        List<String> sent = new ArrayList<>();
        try (TarArchiveInputStream tar = new TarArchiveInputStream(new ByteArrayInputStream(node.calls().stream()
                .filter(it -> it.method().equals("POST"))
                .findFirst()
                .orElseThrow()
                .body()))) {
            tar.forEach(entry -> sent.add("%s %o %s"
                    .formatted(entry.getName(), entry.getMode() & 0777, new String(tar.readAllBytes(), UTF_8))
                    .strip()));
        }
        assertThat(sent).containsExactly("a/ 755", "a/empty/ 755", longName + " 644 x", "a.txt 644 x", "run 755");
    }

    @Test
    void aNodesSecretIsNotShared() throws IOException {
        assertFails(mesh("share", Files.writeString(out(), FakeNode.TOKEN).toString()), 1, "nothing was shared");
        assertThat(node.calls()).isEmpty();
    }

    @Test
    void aFileThatChangesDuringTheUploadAbortsIt() throws IOException {
        Files.write(work.resolve("large"), new byte[32 << 20]);
        Files.writeString(out(), "before");
        node.beforeUpload(() -> Files.writeString(out(), "after!"));

        assertFails(mesh("share", work.toString()), 1, "out changed while it was read, so nothing was shared");
        assertThat(node.calls()).isEmpty();
    }

    @Test
    void theQrCodeReadsBackAsTheLink() throws IOException {
        List<String> lines = QrText.of(LINK, false).orElseThrow().lines().toList();
        int side = 4 * lines.getFirst().length();
        BufferedImage picture = new BufferedImage(side, side, BufferedImage.TYPE_INT_RGB);
        for (int y = 0; y < side; y++) {
            for (int x = 0; x < side; x++) {
                picture.setRGB(
                        x, y, (y % 8 < 4 ? "█▀" : "█▄").indexOf(lines.get(y / 8).charAt(x / 4)) < 0 ? 0 : -1);
            }
        }
        ImageIO.write(picture, "png", out().toFile());

        assertThat(QrSheet.scan("code", Files.readAllBytes(out()))).contains(LINK);
    }

    @Test
    @Tag("slow")
    void theRootKeyIsForgottenOnlyOnceItIsInAPrivateFileAndIsReadBackInThreeForms() throws IOException {
        byte[] key = RootKey.generate(new Random(1)).encodeSecret();
        String json = "{\"key\":\"" + Base64.getEncoder().encodeToString(key) + "\"}";
        node.on("POST zones/find", 200, zone("local"))
                .on("POST zones/z/root", 200, json)
                .on("DELETE zones/z/root", 204, "")
                .on("POST zones/z/rotate", 200, zone("local"));
        List<String> export = List.of("zone", "export", LINK, "--forget", "--root");

        assertFails(mesh(export, Files.writeString(work.resolve("taken"), "x").toString()), 1, "already exists");
        assertThat(node.calls()).noneMatch(call -> call.method().equals("DELETE"));
        done(mesh(export, out().toString()));
        assertThat(node.calls().getLast().method()).isEqualTo("DELETE");
        assertThat(out()).hasBinaryContent(key);
        assertThat(Files.getPosixFilePermissions(out())).isEqualTo(PosixFilePermissions.fromString("rw-------"));

        for (byte[] saved : List.of(
                key,
                Base64.getMimeEncoder().encode(key),
                HexFormat.ofDelimiter(" ").formatHex(key).getBytes(StandardCharsets.UTF_16))) {
            assertThat(done(mesh(
                                    "zone",
                                    "rotate",
                                    LINK,
                                    "--root",
                                    Files.write(out(), saved).toString()))
                            .out())
                    .contains("rotated to version 2.1", LINK);
            assertThat(node.calls().getLast().text()).isEqualTo(json);
        }
    }

    @Test
    void aDenyListIsCheckedWholeAndReadAsWindowsSavesIt() throws IOException {
        String hash = "ab".repeat(32);
        String list = "# spam\r\n\r\n\"ZONE:" + hash + "\";\r\n" + LINK + "/path # reported\r\n";
        node.on("POST denied", 200, "{\"entries\":[]}");

        assertFails(
                mesh("deny", "--from", Files.writeString(out(), list + "alice").toString()), 64, "line 5");
        done(mesh(
                "deny",
                "--from",
                Files.writeString(out(), list, StandardCharsets.UTF_16).toString()));

        assertThat(node.calls())
                .extracting(FakeNode.Call::text)
                .containsExactly("{\"entries\":[\"zone:" + hash + "\",\"" + LINK + "\"]}");
    }

    @Test
    void stoppingUnpinsAndDeletesACapsuleUnlessThisNodePublishedIt() {
        String id = "ab".repeat(32);
        String path = "capsules/" + id;
        node.on("GET status", 200, "{\"onionAddress\":\"me\"}")
                .once("GET " + path, 200, "{\"publisher\":\"me\"}")
                .on("GET " + path, 200, "{\"publisher\":\"other\"}")
                .on("DELETE " + path + "/pin", 204, "")
                .on("DELETE " + path, 204, "");

        assertFails(mesh("seed", id, "--stop"), 1, "only copy");
        done(mesh("seed", id, "--stop"));

        assertThat(node.calls())
                .filteredOn(call -> call.method().equals("DELETE"))
                .extracting(FakeNode.Call::target)
                .containsExactly(path + "/pin", path);
    }

    @Test
    void seedingWaitsForTheCopyAndReportsAFailure() {
        node.on("POST seeds", 201, "{\"zoneId\":\"z\",\"state\":\"fetching\"}")
                .once("GET mirror/zones/z", 200, "{\"failure\":\"no holder\"}")
                .on("GET mirror/zones/z", 200, "{\"state\":\"complete\"}");

        assertFails(mesh("seed", "alice"), 75, "no holder");
        assertThat(done(mesh("seed", LINK)).err()).contains("seeding is public");
    }

    @Test
    void severalPathsKeepTheirNamesAndTheUsualChecks() throws IOException {
        Files.createDirectory(work.resolve("notes"));
        for (String name : List.of("a.pdf", ".env", "notes/a.pdf", "notes/pay.csv")) {
            Files.writeString(work.resolve(name), "x");
        }
        List<String> share = List.of("share", "--dry-run", work + "/a.pdf");

        assertThat(done(mesh(share, work + "/.env", work + "/notes/", "--exclude", "notes/pay.csv"))
                        .out())
                .contains("notes/a.pdf", "would share 2 B");
        assertFails(mesh(share, work + "/notes/a.pdf"), 64, "same name");
        assertFails(mesh(share, "-"), 64, "alone");
        assertFails(mesh(share, work + "/missing"), 66, "missing");
    }

    @Test
    void theQrCodeOfTheLongestLinkWithOneMirrorFitsEightyColumns() {
        assertThat(QrText.of("a".repeat(300), false).orElseThrow().lines()).allMatch(line -> line.length() <= 80);
    }

    @Test
    void anInterruptedDownloadIsNeitherSharedNorPublished() throws IOException {
        Files.writeString(out(), "x");
        Files.writeString(
                Files.createDirectories(work.resolve(".mesh-get-0123456789abcdef/content"))
                        .resolve("private"),
                "x");

        for (List<String> verb : List.of(List.of("share"), List.of("capsule", "publish"))) {
            assertThat(done(mesh(verb, work.toString(), "--dry-run", "--include-secrets"))
                            .out())
                    .contains("out")
                    .doesNotContain("content/private");
        }
    }

    @Test
    void aWithdrawalThatAMirrorHasNotConfirmedIsNoSuccess() {
        node.on("POST zones/find", 200, zone("mirrored"))
                .on("POST zones/z/withdraw", 200, "{\"state\":\"withdrawn\",\"warnings\":[\"may still work\"]}");

        assertFails(mesh("withdraw", LINK), 75, "may still work", "not complete");
    }

    @Test
    void anInterruptionCancelsTheShareAndPrintsNoLink() throws IOException {
        Thread command = Thread.currentThread();
        node.on("POST zones?background=true", 201, zone("placing")).on("GET zones/z", 200, zone("placing"));
        node.beforeUpload(() -> {
            command.interrupt();
            return null;
        });
        Files.writeString(out(), "x");
        Ran ran = mesh("share", work.toString());
        Thread.interrupted();
        assertThat(ran.out()).isEmpty();
        assertThat(node.calls()).anyMatch(it -> it.target().matches("shares/.+/cancel"));
    }
}
