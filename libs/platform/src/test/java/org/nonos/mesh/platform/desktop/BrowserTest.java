package org.nonos.mesh.platform.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.platform.OperatingSystem;

class BrowserTest {
    private static final String URL = "http://a.localhost/?b&c";

    @Test
    void windowsTakesDrivesAndQuotedPaths() {
        assertThat(new Browser(OperatingSystem.WINDOWS, Map.of("BROWSER", "\"C:\\My Apps\\b.exe\" -p;D:\\c.exe"))
                        .commands(URL))
                .containsExactly(List.of("C:\\My Apps\\b.exe", "-p", URL), List.of("D:\\c.exe", URL));
        assertThat(new Browser(OperatingSystem.WINDOWS, Map.of()).commands(URL).getFirst())
                .endsWith("url.dll,FileProtocolHandler", URL);
    }

    @Test
    void macOsWarnsOfSafariUnlessABrowserIsChosen() {
        Browser usual = new Browser(OperatingSystem.MACOS, Map.of());
        assertThat(usual.commands(URL)).containsExactly(List.of("open", URL));
        assertThat(usual.localhostHint()).isPresent();
        assertThat(new Browser(OperatingSystem.MACOS, Map.of("BROWSER", "open -a Firefox")).localhostHint())
                .isEmpty();
    }

    @Test
    void aServerHasNone() {
        assertThat(new Browser(OperatingSystem.LINUX, Map.of()).open(URL)).isFalse();
    }
}
