package org.nonos.mesh.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.util.Random;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.nonos.mesh.admin.zone.MirrorApi;
import org.nonos.mesh.admin.zone.ReadApi;
import org.nonos.mesh.admin.zone.ShareOptions;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.tests.acceptance.TestMesh;

/** Sharing between two linked nodes in containers, over REST alone. */
final class MirroredShare {
    /** What the deployment's one value is set to. */
    static final String QUOTA = "1Gi";

    private MirroredShare() {}

    /** A file that the owner shares comes to lie on the open mirror, and is read there. Returns its link. */
    static String check(NodeClient owner, NodeClient mirror) throws IOException {
        byte[] content = new byte[700_000];
        new Random(1).nextBytes(content);
        assertThat(mirror.list(MirrorApi.grants()))
                .anyMatch(grant -> grant.grantId().equals(MirrorApi.OPEN) && grant.quotaBytes() == 1L << 30);

        ZoneJson zone = owner.send(
                ZoneApi.share(HttpRequest.BodyPublishers.ofByteArray(tar("a.bin", content)), ShareOptions.DEFAULT));

        await().atMost(TestMesh.LIMIT)
                .untilAsserted(() -> assertThat(mirror.list(MirrorApi.zones()))
                        .anyMatch(kept -> kept.zoneId().equals(zone.zoneId())
                                && kept.state().equals("complete")));
        String read = mirror.send(ReadApi.open(zone.link().replaceFirst("\\?|$", "/a.bin$0"), false, false))
                .readId();
        try (InputStream file = mirror.send(ReadApi.content(read)).stream()) {
            assertThat(file).hasBinaryContent(content);
        }
        return zone.link();
    }

    private static byte[] tar(String name, byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
            TarArchiveEntry entry = new TarArchiveEntry(name);
            entry.setSize(content.length);
            tar.putArchiveEntry(entry);
            tar.write(content);
            tar.closeArchiveEntry();
        }
        return bytes.toByteArray();
    }
}
