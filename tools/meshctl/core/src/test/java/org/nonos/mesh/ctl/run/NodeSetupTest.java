package org.nonos.mesh.ctl.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.realm.RealmKeys;

class NodeSetupTest {
    private static final ClosedRealm SHOP = realm("shop", 1);

    @TempDir
    Path data;

    private static ClosedRealm realm(String name, int seed) {
        return new ClosedRealm(name, List.of(RealmKeys.generate(new Random(seed))));
    }

    @Test
    void theKeySurvivesAQuotingMailButNoCut() {
        String text = SHOP.secretText();
        assertThat(ClosedRealm.find("> " + text.replace("\n", " \r\n> "))).contains(SHOP);
        assertThat(ClosedRealm.find("`" + text.replaceAll("(.{72})", "$1\r\n") + "`"))
                .contains(SHOP);
        assertThat(ClosedRealm.find("realm: a word in a mail")).isEmpty();
        for (int length = text.indexOf('\n'); length < text.length(); length++) {
            String cut = text.substring(0, length);
            assertThatThrownBy(() -> ClosedRealm.find(cut)).hasMessageContaining("cut off");
        }
    }

    @Test
    void enteringTwiceKeepsTheOperatorsLines() throws Exception {
        Path settings = Files.writeString(
                data.resolve("mesh.properties"), "#mesh.realm=x\nmesh.realm = nonos\nmesh.gateway.link-port=1");
        NodeSetup setup = new NodeSetup(data);
        setup.enter(SHOP);
        setup.enter(SHOP);
        assertThat(Files.readAllLines(settings))
                .hasSize(4)
                .contains("mesh.realm=shop", "#mesh.realm=x", "mesh.gateway.link-port=1");
        assertThat(ClosedRealm.read("shop", setup.keyFile().orElseThrow())).isEqualTo(SHOP);
    }

    @Test
    void anInvitationNeverMovesANodeOutOfItsMesh() throws Exception {
        NodeSetup setup = new NodeSetup(data);
        setup.enter(SHOP);
        assertThatThrownBy(() -> setup.enter(realm("shop", 2))).hasMessageContaining("another realm key");
        assertThatThrownBy(() -> setup.enter(realm("other", 1))).hasMessageContaining("belongs to the mesh shop");
        assertThat(setup.isMemberOf(SHOP)).isTrue();
    }

    @Test
    void aNoBreakSpaceInAPastedNameCountsOnlyIfTheInvitationsRealmHasIt() throws Exception {
        ClosedRealm pasted = realm("our\u00a0shop", 1);
        assertThat(pasted.withTag(NodeFacts.tagOf(new Realm("our shop")))).contains(realm("our shop", 1));
        assertThat(pasted.withTag(NodeFacts.tagOf(new Realm("other")))).isEmpty();

        Realm old = new Realm(pasted.name());
        NodeSetup setup = new NodeSetup(data);
        setup.enter(pasted.withTag(NodeFacts.tagOf(old)).orElseThrow());
        assertThat(Files.readAllLines(data.resolve("mesh.properties"))).contains("mesh.realm=tag:" + old.tagHex());
        assertThat(setup.isMemberOf(pasted)).isTrue();
    }

    @Test
    void theSettingsAreReadAsTheNodeReadsThem() throws Exception {
        Files.writeString(data.resolve("mesh.properties"), "mesh.realm=our\u00a0shop");
        assertThat(new NodeSetup(data).realmTag()).isEqualTo(NodeFacts.tagOf(new Realm("our shop")));
        Files.writeString(Files.createDirectory(data.resolve("gateway")).resolve("realm"), "our\u00a0shop\n");
        assertThat(new NodeSetup(data).realmTag()).isEqualTo(NodeFacts.tagOf(new Realm("our\u00a0shop")));
    }
}
