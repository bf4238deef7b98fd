package org.nonos.mesh.tests.acceptance;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Clients pause in the middle of their uploads. The node must go on serving others. */
class PausedUploadsIT {

    private static final int FRAMES_BYTES = 24 << 20;
    private static final int CAPSULE_BYTES = 1 << 20;

    private final List<Socket> sockets = new ArrayList<>();

    @AfterEach
    void hangUp() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    private Socket begin(TestNode node, String path, String type, int announced, int sent) throws IOException {
        Path folder = node.folder().resolve("gateway");
        URI url = URI.create(Files.readString(folder.resolve("admin-url")).strip());
        Socket socket = new Socket(url.getHost(), url.getPort());
        sockets.add(socket);
        socket.setSoTimeout(60_000);
        String head = "POST /api/v1/%s HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Bearer %s\r\n"
                        .formatted(
                                path,
                                Files.readString(folder.resolve("admin-token")).strip())
                + "Content-Type: application/%s\r\nContent-Length: %d\r\n\r\n".formatted(type, announced);
        socket.getOutputStream().write(head.getBytes(US_ASCII));
        socket.getOutputStream().write(new byte[sent]);
        return socket;
    }

    private static String status(Socket socket) throws IOException {
        return new String(socket.getInputStream().readNBytes(12), US_ASCII).substring(9);
    }

    private static long drafts(TestNode node) throws IOException {
        try (Stream<Path> files = Files.list(node.folder().resolve("state/content"))) {
            return files.filter(file -> file.getFileName().toString().startsWith("publish-"))
                    .count();
        }
    }

    @Test
    void theNodeServesOthersAndThePausedCapsulesAreStillPublished() throws Exception {
        try (TestMesh mesh = TestMesh.of(1).start()) {
            TestNode node = mesh.node(1);
            List<Socket> capsules = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                capsules.add(begin(node, "capsules?name=paused&version=" + i, "octet-stream", CAPSULE_BYTES, 1));
            }
            await().atMost(TestMesh.LIMIT).until(() -> drafts(node) == capsules.size());
            for (int i = 0; i < 19; i++) {
                begin(node, "radio/frames", "octet-stream", FRAMES_BYTES, 1);
            }
            for (int i = 0; i < 500; i++) {
                begin(node, "receipts", "json", 262_000, 1);
            }

            assertThat(status(begin(node, "capsules?name=quick&version=1", "octet-stream", 1, 1)))
                    .isEqualTo("201");
            assertThat(status(begin(node, "radio/frames", "octet-stream", FRAMES_BYTES, FRAMES_BYTES)))
                    .as("the whole file is read, and holds no frames")
                    .isEqualTo("400");

            for (Socket capsule : capsules) {
                capsule.getOutputStream().write(new byte[CAPSULE_BYTES - 1]);
                assertThat(status(capsule)).isEqualTo("201");
            }
        }
    }
}
