package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.ctl.demo.DemoNode;
import org.nonos.mesh.ctl.run.FreePorts;

/** A node of an earlier release whose realm has typographic quotes in its name, and a new node that it invites. */
class QuotedRealmIT {

    @Test
    void anOldNodeKeepsItsRealmAndSaysHowToJoinIt() throws IOException {
        List<List<String>> settings = List.of(
                List.of("--mesh.realm=“home”"),
                List.of("--mesh.realm=\"“home”\"", "--mesh.gateway.beacon-port=" + FreePorts.udp()));
        try (TestMesh mesh = TestMesh.start(
                2, number -> settings.get(number - 1), folder -> OldDataIT.unpack("/data/format-3.zip", folder))) {
            DemoNode old = mesh.node(1);
            assertThat(old.client().get("status").path("realm").asString("")).isEqualTo("“home”");
            // A status leaves out the findings of a layer that is still busy starting.
            await().atMost(TestMesh.LIMIT)
                    .untilAsserted(() -> assertThat(old.client().get("status").findValuesAsString("remedy"))
                            .anyMatch(it -> it.contains("mesh.realm=\"“home”\"")));
            assertThat(TestMesh.fullStatus(mesh.node(2).client()).findValuesAsString("code"))
                    .doesNotContain("GATEWAY-REALM-QUOTES");

            String invitation =
                    old.client().postRepeatable("invitations", "{}").path("uri").asString("");
            mesh.node(2).client().postRepeatable("invitations/accept", "{\"uri\":\"" + invitation + "\"}");
            mesh.awaitLinked();
        }
    }
}
