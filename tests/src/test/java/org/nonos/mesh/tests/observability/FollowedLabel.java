package org.nonos.mesh.tests.observability;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.nonos.mesh.admin.follow.AcceptNodesJson;
import org.nonos.mesh.admin.follow.FollowApi;
import org.nonos.mesh.admin.follow.NewFollowJson;
import org.nonos.mesh.admin.follow.ReportApi;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.tests.acceptance.TestMesh;

/** Makes a node serve and report on a label of its own, because the metrics of sites and rollouts exist only then. */
public record FollowedLabel(NodeClient client) implements AutoCloseable {

    private static final String NAME = "stable.dashboards";

    public static FollowedLabel on(NodeClient client) throws IOException {
        ByteArrayOutputStream site = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(site)) {
            zip.putNextEntry(new ZipEntry("index.html"));
            zip.write(NAME.getBytes(UTF_8));
        }
        String capsule = TestMesh.publishCapsule(client, site.toByteArray(), "followed.zip")
                .capsule()
                .capsuleId();
        client.send(ZoneApi.setLabel("dashboards", "stable", capsule));
        client.send(ReportApi.accept(
                NAME, new AcceptNodesJson(List.of(client.send(NodeApi.status()).onionAddress()), null, false)));
        client.send(FollowApi.put(
                NAME,
                new NewFollowJson(
                        "start", null, null, true, null, null, null, null, null, null, true, null, null, null)));
        return new FollowedLabel(client);
    }

    @Override
    public void close() {
        client.send(FollowApi.stop(NAME));
    }
}
