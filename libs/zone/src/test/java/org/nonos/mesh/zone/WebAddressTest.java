package org.nonos.mesh.zone;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WebAddressTest {
    private static final ZoneLink LINK = ZoneLink.to(TestZone.ADDRESS).withPath("may/1 2.jpg");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://files.example.org",
                "https://localhost/",
                "https://192.0.2.1:8443",
                "https://[2001:db8::1]/a/b"
            })
    void aLinkForBrowsersIsReadAsTheSameLinkAndNotAsAName(String url) {
        String text = WebAddress.of(url).orElseThrow().secretText(LINK);

        for (String pasted :
                List.of(text, "Look: <" + text + ">.", text.replace("#mesh:", "#mesh%3A"), text.replace("%20", " "))) {
            assertThat(TestZone.ok(Resolution.start(pasted, _ -> Optional.empty())))
                    .isEqualTo(new Resolution.Zone(LINK));
        }
        TestZone.assertRefused(
                Resolution.start(text.substring(0, url.length() + 30), _ -> Optional.empty()), "cut-off");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "http://a.example",
                "https://",
                "https://a@b.example",
                "https://a.example/?",
                "https://a.example/#",
                "https://a.example/$(id)",
                "https://a.example/\n",
                "https://alice.mesh"
            })
    void anythingButAPlainHttpsAddressIsRefused(String url) {
        assertThat(WebAddress.of(url)).isEmpty();
    }
}
