package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.PublishedJson;

/** Ranges of a public capsule over REST, on two real nodes. */
class CapsuleRangesIT {
    @Test
    void aRangeIsReadWithoutHoldingTheCapsule() throws Exception {
        byte[] content = new byte[5_000_000];
        new Random(1).nextBytes(content);
        try (TestMesh nodes = TestMesh.of(2).start()) {
            nodes.awaitLinked();
            TestNode holder = nodes.node(1);
            TestNode reader = nodes.node(2);
            PublishedJson published = TestMesh.publishCapsule(holder, content, "ranged");
            String id = published.capsule().capsuleId();
            String path = "capsules/" + id + "/content";
            nodes.awaitEverywhere(id, published.receipt().receiptId());

            assertThat(reader.client().send(CapsuleApi.find(id)).length()).isEqualTo(content.length);
            try (InputStream rest = reader.client().send(CapsuleApi.range(id, 7, Long.MAX_VALUE)).stream()) {
                assertThat(rest).hasBinaryContent(Arrays.copyOfRange(content, 7, content.length));
            }
            assertThat(reader.client().send(CapsuleApi.storage()).usedBytes()).isZero();

            assertThat(get(holder, "read-token", path, "-3"))
                    .isEqualTo("206 bytes 4999997-4999999/5000000 "
                            + new String(content, 4_999_997, 3, StandardCharsets.ISO_8859_1));
            assertThat(get(holder, "read-token", path, "5000000-"))
                    .startsWith("416 bytes */5000000")
                    .contains(ErrorCodes.BAD_RANGE);
            assertThat(get(reader, "read-token", path, "0-0")).contains(ErrorCodes.CAPSULE_NOT_HELD);
            assertThat(get(reader, "read-token", path + "?fetch=true", "0-0")).contains(ErrorCodes.READ_ONLY_TOKEN);

            holder.client().send(CapsuleApi.remove(id));
            assertThat(get(reader, "admin-token", path + "?fetch=true", "0-0"))
                    .startsWith("409 - {")
                    .contains(ErrorCodes.CAPSULE_NOT_HELD, "no known holder");
        }
    }

    /** Status, Content-Range and body. */
    private static String get(TestNode node, String tokenFile, String path, String range)
            throws IOException, InterruptedException {
        String token = Files.readString(node.folder().resolve("gateway").resolve(tokenFile))
                .strip();
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpResponse<String> answer = http.send(
                    HttpRequest.newBuilder(node.client().url().resolve("/api/v1/" + path))
                            .timeout(TestMesh.LIMIT)
                            .header("Authorization", "Bearer " + token)
                            .header("Range", "bytes=" + range)
                            .build(),
                    HttpResponse.BodyHandlers.ofString(StandardCharsets.ISO_8859_1));
            return answer.statusCode() + " "
                    + answer.headers().firstValue("Content-Range").orElse("-") + " " + answer.body();
        }
    }
}
