package org.nonos.mesh.gateway.service.overlay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.mock.env.MockEnvironment;

class HidingTest {

    @TempDir
    Path folder;

    private final MockEnvironment settings = new MockEnvironment();

    @Test
    void anIdentityThatWasSeenCannotHideAndAHiddenOneIsNotShownByMistake() throws IOException {
        new Hiding(true, settings).check(folder);
        Files.createFile(folder.resolve("identity.key"));
        new Hiding(false, settings).check(folder);
        assertThatThrownBy(() -> new Hiding(true, settings).check(folder))
                .hasMessageContaining("has run without --overlay-only");
        new Hiding(true, new MockEnvironment()).mark(folder);
        new Hiding(true, settings).check(folder);
        assertThatThrownBy(() -> new Hiding(false, settings).check(folder))
                .hasMessageContaining("has run with --overlay-only");
    }

    @Test
    void settingsThatTellThePlaceAreRefused() {
        for (String key : List.of(
                "mesh.discovery.advertised-endpoints",
                "mesh.gateway.advertised-endpoints",
                "mesh.gateway.radio.ports")) {
            assertThatThrownBy(() ->
                            new Hiding(true, new MockEnvironment().withProperty(key + "[0]", "x")).check(folder))
                    .hasMessageContaining(key);
            new Hiding(true, new MockEnvironment().withProperty(key, "")).check(folder);
        }
    }

    @Test
    void theDaemonMustBeOnThisMachine() {
        assertThat(List.of("9051", "localhost:9051", " 127.0.0.1:9051", "[::1]:9051"))
                .allMatch(it -> OverlayProperties.local(it).isPresent());
        assertThat(List.of("192.0.2.1:9051", "tor.example:9051", ""))
                .noneMatch(it -> OverlayProperties.local(it).isPresent());
    }
}
