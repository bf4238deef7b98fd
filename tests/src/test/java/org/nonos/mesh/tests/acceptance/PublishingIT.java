package org.nonos.mesh.tests.acceptance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.capsule.TestModules;
import org.nonos.mesh.ctl.backup.Backup;

/** The node itself refuses what must not be published, whoever uploads it. */
@UsesSharedMesh(last = true)
class PublishingIT {

    private static final String UPLOAD = "capsules?name=unwanted&version=1";
    private static final String BYTES = "application/octet-stream";

    @TempDir
    Path folder;

    private final TestNode node;
    private final Path other;
    private final RawHttp http;

    PublishingIT(TestMesh mesh) throws IOException {
        node = mesh.node(1);
        other = mesh.node(2).folder();
        http = new RawHttp(node);
    }

    @AfterEach
    void nothingWasPublishedOrLeftBehind() {
        await().until(() -> !hasDraft());
        assertThat(node.client().get("capsules?limit=200").toString()).doesNotContain("unwanted");
    }

    private boolean hasDraft() {
        return Stream.of(node.folder().resolve("state/content").toFile().list())
                .anyMatch(it -> it.startsWith("publish-"));
    }

    @Test
    void theSecretsOfAnyNodeAreRefusedBareAndPacked() throws IOException {
        for (Path data : List.of(node.folder(), other)) {
            for (String name : List.of("identity.key", "passphrase", "admin-token", "read-token")) {
                byte[] secret = Files.readAllBytes(data.resolve("gateway/" + name));
                Files.write(folder.resolve("cat.jpg"), secret);
                Typed.other("tar", "-czf", folder.resolve("tgz"), "-C", folder, "cat.jpg")
                        .done();

                assertThat(refusal(secret)).doesNotContain(new String(secret, UTF_8));
                assertThat(refusal(TestModules.zip(Map.of("cat.jpg", secret)))).contains("(in cat.jpg)");
                assertThat(refusal(Files.readAllBytes(folder.resolve("tgz")))).contains("(in cat.jpg)");
                refusal(ByteBuffer.allocate(3_000_000).put(500_000, secret).array());
            }
        }
    }

    @Test
    void backupsAreRefused() throws IOException {
        Path file = folder.resolve("backup");
        Backup.write(other, file, true, _ -> {});
        assertThat(refusal(Files.readAllBytes(file))).contains("identity key (in gateway/identity.key)");
        Backup.write(other, file, false, _ -> {});
        try (InputStream in = Files.newInputStream(file)) {
            assertThat(refusal(in.readNBytes(1 << 20))).contains("a node's database");
        }
    }

    @Test
    void namesAndEventsCarryNoSecretAndTheReadOnlyTokenCannotTestAGuess() throws IOException {
        String token = Files.readString(node.folder().resolve("gateway/admin-token"));
        assertThat(http.call("POST", "capsules?name=unwanted&version=" + token, BYTES, "x")
                        .text())
                .contains("contains-secret");
        assertThat(http.call("POST", "operator-events", "application/json", "{\"text\":\"see " + token + "\"}")
                        .text())
                .contains("contains-secret");

        String reader =
                "Authorization: Bearer " + Files.readString(node.folder().resolve("gateway/read-token")) + "\r\n";
        // With one trace id for both requests, the answers can be compared byte for byte.
        String trace = "traceparent: 00-" + "1".repeat(32) + "-" + "2".repeat(16) + "-00\r\n";
        String head = head(reader) + trace + "Content-Length: 64\r\n\r\n";
        assertThat(http.raw(head + token))
                .isEqualTo(http.raw(head + "0".repeat(64)))
                .extracting(RawHttp.Answer::status)
                .isEqualTo(403);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Content-Length: 9\r\n\r\nhalf", "Transfer-Encoding: chunked\r\n\r\n4\r\nhalf\r\n"})
    void anUploadThatBreaksOffIsForgotten(String rest) throws IOException {
        try (Socket socket = http.connect()) {
            socket.getOutputStream().write((head(http.authorisation()) + rest).getBytes(UTF_8));
            await().until(this::hasDraft);
        }
    }

    @Test
    void thePageWarnsAndTellsWhyItRefuses(@TempDir(cleanup = CleanupMode.NEVER) Path profile) throws Exception {
        String program = Browser.program().orElse("");
        Assumptions.assumeFalse(program.isEmpty(), "The page test is skipped: there is no Chromium with chromedriver.");
        try (Browser browser = Browser.start(program, profile)) {
            browser.open(node.client().loginUrl() + "#operator");
            PageIT.shows(browser, "document.getElementById('live').textContent", "live");
            new PageUser(browser).press("#parts", "State");
            PageIT.shows(browser, "document.body.innerText.includes('without a label is public')", "true");

            browser.choose("file", Files.copy(other.resolve("gateway/identity.key"), folder.resolve("unwanted.jpg")));
            assertThat(submit(browser)).contains("contains a node's identity key");
            browser.evaluate("document.getElementById('publish').scrollIntoView({ block: 'center' })");
            browser.screenshot(Path.of("target", "page-refused.png"));

            Path changing = Files.writeString(folder.resolve("unwanted.txt"), "old");
            browser.choose("file", changing);
            PageIT.shows(browser, "document.getElementById('file').files[0].size", "3");
            Files.setLastModifiedTime(Files.writeString(changing, "new"), FileTime.fromMillis(1_000_000));
            assertThat(submit(browser)).startsWith("unwanted.txt has changed");

            browser.choose("file", Files.writeString(folder.resolve("from-the-page"), "wanted"));
            assertThat(submit(browser)).isEqualTo("published");
        }
    }

    private static String submit(Browser browser) {
        browser.evaluate("document.querySelector('#publish button').click()");
        PageIT.shows(browser, "document.querySelector('#publish button').ariaBusy", "false");
        return browser.evaluate("document.querySelector('#publish p').textContent");
    }

    private static String head(String authorisation) {
        return "POST /api/v1/" + UPLOAD + " HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: " + BYTES + "\r\n"
                + authorisation;
    }

    private String refusal(byte[] content) throws IOException {
        RawHttp.Answer answer = http.call("POST", UPLOAD, BYTES, new String(content, ISO_8859_1));
        assertThat(answer.status()).as(answer.text()).isEqualTo(400);
        assertThat(answer.text()).contains("contains-secret");
        return answer.text();
    }
}
