package org.nonos.mesh.ctl.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.ctl.autostart.ShellLaunch;
import org.nonos.mesh.protocol.discovery.Contact;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.OverlayEndpoint;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.RootKey;
import org.nonos.mesh.zone.ZoneLink;

class TemporarySettingsTest {

    @TempDir
    Path data;

    @Test
    void declaredFollowsStayOutOfOtherMeshes() {
        assertThat(TemporarySettings.of(FolderSettings.of(data), Optional.empty(), false)
                        .arguments())
                .contains("--mesh.gateway.follows=");
    }

    @Test
    void onlyWhatFindsTheMeshIsInherited() throws IOException {
        Files.write(
                data.resolve("mesh.properties"),
                List.of(
                        "mesh.realm=home",
                        "#mesh.gateway.overlay.only=true",
                        "mesh.gateway.beaconPort = 4",
                        "mesh.gateway.advertised-endpoints=192.0.2.1:1"));

        assertThat(TemporarySettings.of(FolderSettings.of(data), Optional.empty(), false)
                        .lines())
                .containsExactly("mesh.realm=home", "mesh.gateway.beaconPort=4");
    }

    @Test
    void aUserWhoSetOverlayOnlyGetsNoTemporaryNode() throws IOException {
        Files.writeString(data.resolve("mesh.properties"), "mesh.gateway.overlay.only = \"Yes\"");

        assertThatThrownBy(() -> TemporarySettings.of(FolderSettings.of(data), Optional.empty(), false))
                .hasMessageContaining("IP address");
    }

    private TemporarySettings leadingTo(Endpoint endpoint, boolean ownRuns) {
        return leadingTo(List.of(endpoint), ownRuns);
    }

    private TemporarySettings leadingTo(List<Endpoint> endpoints, boolean ownRuns) {
        ZoneLink link = ZoneLink.to(RootKey.generate(new Random(1)).address())
                .plus(List.of(new Contact(new NodeId(Hashes.sha256()), 255, Optional.empty(), endpoints)));
        return TemporarySettings.of(FolderSettings.of(data), Optional.of(link), ownRuns);
    }

    private List<String> dialSettingsFor(String... hosts) {
        return leadingTo(Stream.of(hosts).map(host -> new Endpoint(host, 1)).toList(), false).arguments().stream()
                .filter(it -> it.startsWith("--mesh.gateway.dial-"))
                .map(it -> it.substring("--mesh.gateway.dial-".length()))
                .toList();
    }

    @Test
    void aGuestDialsNothingMorePrivateThanItsLink() {
        assertThat(dialSettingsFor("192.0.2.1")).containsExactly("scope=public");
        assertThat(dialSettingsFor("mirror.example.org")).containsExactly("scope=public");
        assertThat(dialSettingsFor("10.0.0.2")).contains("scope=private");
        assertThat(dialSettingsFor("127.0.0.1")).contains("scope=any");
    }

    @Test
    void aPrivateAddressBesideAPublicOneOpensOnlyItself() {
        assertThat(dialSettingsFor("10.0.0.2", "192.0.2.1", "127.0.0.1"))
                .containsExactly("scope=public", "exceptions=10.0.0.2:1,127.0.0.1:1");
    }

    @Test
    void theUsersOwnScopeReplacesThatOfTheLink() throws IOException {
        Files.writeString(data.resolve("mesh.properties"), "mesh.gateway.dial-scope=private");

        assertThat(dialSettingsFor("mirror.example.org")).containsExactly("scope=private");
    }

    @Test
    void beaconsNeverJoinALinksMeshWithTheReaders() {
        FolderSettings.remember(data, List.of("--mesh.realm=home", "--mesh.discovery.unicast-targets=10.0.0.1:1"));

        assertThat(leadingTo(new Endpoint("192.0.2.1", 1), false).arguments())
                .contains("--mesh.gateway.beacon-enabled=false", "--mesh.realm=tag:00000000000000ff")
                .noneMatch(it -> it.matches(".*(home|unicast).*"));
        assertThat(leadingTo(new Endpoint("10.0.0.2", 1), true).looksNearby()).isFalse();
        assertThat(leadingTo(new Endpoint("10.0.0.2", 1), false).looksNearby()).isTrue();
    }

    @Test
    void aHiddenUsersTemporaryNodeIsHiddenToo() {
        FolderSettings.remember(
                data, List.of("--mesh.gateway.overlay.only=true", "--mesh.gateway.overlay.control=9151"));

        assertThat(leadingTo(new OverlayEndpoint(OverlayEndpoint.Network.TOR, Hashes.sha256(), 1).endpoint(), true)
                        .arguments())
                .contains(
                        "--mesh.gateway.overlay.network=tor",
                        "--mesh.gateway.overlay.only=true",
                        "--mesh.gateway.overlay.control=9151");
        assertThatThrownBy(() -> leadingTo(new Endpoint("192.0.2.1", 1), true)).hasMessageContaining("IP address");
    }

    @Test
    void theUsersOwnNodeStartsWithItsLastOptions() {
        FolderSettings.remember(data, List.of("--mesh.gateway.loopback=true", "--mesh.gateway.adminPort=1"));

        assertThat(OnDemandNode.arguments(FolderSettings.of(data), false))
                .contains("--mesh.gateway.loopback=true", "--mesh.gateway.socks-port=0")
                .doesNotContain("--mesh.gateway.admin-port=0");
    }

    @Test
    void aNodeForOneCommandAsksForAPortOnlyIfItIsDialledOrItsUserSaysSo() throws IOException {
        String off = "--mesh.gateway.port-mapping=false";
        assertThat(OnDemandNode.arguments(FolderSettings.of(data), false)).contains(off);
        assertThat(OnDemandNode.arguments(FolderSettings.of(data), true)).doesNotContain(off);
        Files.writeString(data.resolve("mesh.properties"), "mesh.gateway.port-mapping=true");
        assertThat(OnDemandNode.arguments(FolderSettings.of(data), false)).doesNotContain(off);
    }

    @Test
    void onlyTheFirstTicketChoosesTheRealm() throws IOException {
        FolderSettings.of(data).chooseRealm(1);
        FolderSettings.of(data).chooseRealm(2);

        assertThat(FolderSettings.of(data).lines()).containsExactly("mesh.realm=tag:0000000000000001");
    }

    @Test
    void aGuestTakesTheRealmKeyOnlyIntoItsUsersMesh() {
        Path key = data.resolve("key");
        for (String realm : List.of("tag:00000000000000ff", "home")) {
            FolderSettings.remember(data, List.of("--mesh.realm=" + realm, "--mesh.realmKeyFile=" + key));
            assertThat(leadingTo(new Endpoint("192.0.2.1", 1), false).arguments())
                    .filteredOn(it -> it.endsWith("=" + key))
                    .hasSize(realm.equals("home") ? 0 : 1);
        }
    }

    @Test
    void theEnvironmentCanNameTheKeyOfAnotherMesh() throws IOException {
        Path own = ranClosed();
        Path other = data.resolve("other");
        assertThat(Stream.of(own, other)
                        .map(it -> new RealmKeySetting(
                                        FolderSettings.of(data), Map.of("MESH_REALM_KEY_FILE", it.toString()))
                                .forGuestIn(Optional.of(255L))))
                .containsExactly(Optional.empty(), Optional.of(other));
    }

    @Test
    void aNodeForOneCommandKeepsItsRealmAndKey() throws IOException {
        String[] expected = {"--mesh.realm-key-file=" + ranClosed(), "--mesh.realm=\"home\""};
        assertThat(OnDemandNode.arguments(FolderSettings.of(data), false)).containsOnlyOnce(expected);
        FolderSettings.remember(data, List.of(expected[0]));
        assertThat(OnDemandNode.arguments(FolderSettings.of(data), false)).containsOnlyOnce(expected);
    }

    @Test
    void theLoginServiceIsNotInstalledWithoutTheShellsKey() {
        assertThatThrownBy(() ->
                        ShellLaunch.of(data, Map.of("SOVEREIGN_MESH_LAUNCHER", "mesh", "MESH_REALM_KEY_FILE", "key")))
                .hasMessageContaining("MESH_REALM_KEY_FILE");
    }

    private Path ranClosed() throws IOException {
        Path gateway = Files.createDirectory(data.resolve("gateway"));
        Files.writeString(gateway.resolve("realm"), "home\n");
        Files.writeString(gateway.resolve("closed"), data.resolve("key") + "\n");
        return data.resolve("key");
    }
}
