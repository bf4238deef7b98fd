package org.nonos.mesh.gateway.service.overlay;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class OverlayPropertiesTest {

    @Test
    void theFirstSocksPortOnTheLoopbackInterfaceIsChosen() {
        assertThat(OverlayProperties.firstLocal(List.of("192.168.1.5:9100", "127.0.0.1:9050", "127.0.0.1:9150")))
                .contains(new InetSocketAddress("127.0.0.1", 9_050));
        assertThat(OverlayProperties.firstLocal(List.of("[fd00::5]:9100", "[::]:9050")))
                .contains(new InetSocketAddress("::1", 9_050));
        assertThat(OverlayProperties.firstLocal(List.of("192.168.1.5:9100"))).isEmpty();
    }
}
