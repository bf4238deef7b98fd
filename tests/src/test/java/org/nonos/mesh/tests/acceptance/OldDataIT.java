package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.admin.expose.ExposeApi;
import org.nonos.mesh.admin.expose.ServiceJson;

/**
 * A node of today starts on the data folder of an earlier release, and a newcomer joins it. The mesh that the data comes
 * from is gone: its other nodes, their proof keys, and the ring over which its receipts were made.
 */
@ParameterizedClass
@ValueSource(ints = {1, 2, 3, 4})
class OldDataIT {

    private static final FileAttribute<?> PRIVATE_FOLDER =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
    private static final FileAttribute<?> PRIVATE_FILE =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private static final String ADDRESS = "3wo5zbun5cdcq3njamzz5md7ytqlnvbz5xrqdzx4xaxjeny44dfb2bab.mesh";
    private static final String SERVICE = "uqomrhq7t34xiush2yjtxktgj7yvkbvxwu6i3rds3iji55q3b3gtebic.mesh";

    /** Published by the node itself. */
    private static final String OWN = "4102912ed53e18b453a0e865435a61d62095282e9c34eca24cb498bcf8b1adf5";

    private static final byte[] OWN_CONTENT =
            "Ein Brief in eigener Sache: größer als nichts.\n".getBytes(StandardCharsets.UTF_8);

    /** Fetched by the node from a publisher that is gone. */
    private static final String FETCHED = "f5bc3b7252f9a958dae2cb463a3530d13915c1a1cd3df67e0c304ebbf336483f";

    private static final byte[] FETCHED_CONTENT = "m".repeat(150_000).getBytes(StandardCharsets.US_ASCII);

    private static TestMesh mesh;

    /** Each later folder is the first one after a release has run on it, so the realm stays. */
    @Parameter
    int format;

    @BeforeParameterizedClassInvocation
    static void start(int format) throws IOException {
        mesh = TestMesh.of(2)
                .settings("--mesh.realm=format-1")
                .beforeStart(it -> {
                    unpack("/data/format-" + format + ".zip", it.node(1).folder());
                    if (format == 3) {
                        unpack("/data/format-3-zones.zip", it.node(1).folder());
                    }
                })
                .start();
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        if (mesh != null) {
            mesh.close();
        }
    }

    static void unpack(String resource, Path folder) {
        try (InputStream file = Objects.requireNonNull(OldDataIT.class.getResourceAsStream(resource));
                ZipInputStream zip = new ZipInputStream(file)) {
            Files.createDirectories(folder, PRIVATE_FOLDER);
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path path = folder.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(path, PRIVATE_FOLDER);
                } else {
                    Files.createFile(path, PRIVATE_FILE);
                    Files.write(path, zip.readAllBytes());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void theNodeIsWhoItWasAndHasAllThatItHad() throws IOException {
        TestNode node = mesh.node(1);
        assertThat(TestMesh.address(node)).isEqualTo(ADDRESS);
        assertThat(TestMesh.capsuleIds(node)).contains(OWN, FETCHED);
        assertThat(TestMesh.content(node, OWN)).isEqualTo(OWN_CONTENT);
        assertThat(TestMesh.content(node, FETCHED)).isEqualTo(FETCHED_CONTENT);
        assertThat(node.client().send(ExposeApi.list()).items())
                .extracting(ServiceJson::address)
                .containsExactly(SERVICE);
        if (format >= 3) {
            assertThat(node.mesh("name", "list").done()).contains("alice");
        }
    }

    @Test
    void whoJoinsTodayFetchesWhatWasPublishedThen() throws IOException {
        TestNode newcomer = mesh.node(2);
        for (String capsule : List.of(OWN, FETCHED)) {
            await("the manifest")
                    .atMost(TestMesh.LIMIT)
                    .until(() -> TestMesh.capsuleIds(newcomer).contains(capsule));
            TransferJson transfer = TestMesh.fetch(newcomer, capsule);
            assertThat(transfer.state()).as(transfer.toString()).isEqualTo("done");
        }
        assertThat(TestMesh.content(newcomer, OWN)).isEqualTo(OWN_CONTENT);
        assertThat(TestMesh.content(newcomer, FETCHED)).isEqualTo(FETCHED_CONTENT);
    }
}
