package org.nonos.mesh.tests.observability;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import org.nonos.mesh.admin.follow.FollowApi;
import org.nonos.mesh.admin.follow.NewFollowJson;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.tests.acceptance.TestMesh;

/** Makes a node follow a label of its own, because the metrics of rollouts exist only while it follows one. */
public record FollowedLabel(NodeClient client) implements AutoCloseable {

    private static final String NAME = "stable.dashboards";

    public static FollowedLabel on(NodeClient client) throws IOException {
        String capsule = TestMesh.publishCapsule(client, NAME.getBytes(UTF_8), "followed.txt")
                .capsule()
                .capsuleId();
        client.send(ZoneApi.setLabel("dashboards", "stable", capsule));
        client.send(FollowApi.put(NAME, new NewFollowJson("seed", null, null, null, null, null, null, null, null)));
        return new FollowedLabel(client);
    }

    @Override
    public void close() {
        client.send(FollowApi.stop(NAME));
    }
}
