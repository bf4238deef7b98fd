package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.admin.node.FindingJson;
import org.nonos.mesh.admin.node.LayerJson;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.ctl.run.FreePorts;

/** A node of an earlier release whose realm has typographic quotes in its name, and a new node that it invites. */
class QuotedRealmIT {

    @Test
    void anOldNodeKeepsItsRealmAndSaysHowToJoinIt() throws IOException {
        List<List<String>> settings = List.of(
                List.of("--mesh.realm=“home”"),
                List.of("--mesh.realm=\"“home”\"", "--mesh.gateway.beacon-port=" + FreePorts.udp()));
        try (TestMesh mesh = TestMesh.of(2)
                .settings(number -> settings.get(number - 1))
                .beforeStart(
                        it -> OldDataIT.unpack("/data/format-3.zip", it.node(1).folder()))
                .start()) {
            TestNode old = mesh.node(1);
            assertThat(old.client().send(NodeApi.status()).realm()).isEqualTo("“home”");
            assertThat(TestMesh.fullStatus(old.client()).layers())
                    .flatExtracting(LayerJson::findings)
                    .extracting(FindingJson::remedy)
                    .anyMatch(it -> it.contains("mesh.realm=\"“home”\""));
            assertThat(TestMesh.fullStatus(mesh.node(2).client()).layers())
                    .flatExtracting(LayerJson::findings)
                    .extracting(FindingJson::code)
                    .doesNotContain("GATEWAY-REALM-QUOTES");

            String invitation = old.client().send(PeerApi.invite()).uri();
            mesh.node(2).client().send(PeerApi.accept(invitation));
            mesh.awaitLinked();
        }
    }
}
