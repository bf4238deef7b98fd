package org.nonos.mesh.platform.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.platform.OperatingSystem;
import org.nonos.mesh.platform.process.Programs;

class DefaultRouterTest {
    private static final InetAddress ROUTER = InetAddress.ofLiteral("192.168.1.254");

    @TempDir
    Path folder;

    private int runs;
    private long nowNanos;

    private DefaultRouter withNetstat(String table) {
        return new DefaultRouter(
                OperatingSystem.OTHER,
                folder.resolve("route"),
                _ -> {
                    runs++;
                    return new Programs.Result(0, table);
                },
                () -> nowNanos);
    }

    @Test
    void theKernelsTableNeedsNoProgram() throws IOException {
        Files.writeString(folder.resolve("route"), """
                Iface Destination Gateway Flags RefCnt Use Metric Mask MTU
                tun0 00000000 0100080A 0003 0 0 0 00000080 0
                ppp0 00000000 00000000 0001 0 0 0 00000000 0
                eth0 00000000 FE01A8C0 0003 0 0 100 00000000 0
                """);
        assertThat(withNetstat("").find(Set::of)).contains(ROUTER);
        assertThat(runs).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "default  link#17  UCSg  utun3\n0/1  10.8.0.1  UGScg  utun4\ndefault  192.168.1.254  UGScg  en0",
                "0.0.0.0  10.8.0.1  128.0.0.0  UG  0\n0.0.0.0  192.168.1.254  0.0.0.0  UG  0"
            })
    void netstatOfBsdAndLinuxIsReadPastTunnels(String table) {
        assertThat(withNetstat(table).find(Set::of)).contains(ROUTER);
    }

    @Test
    void netstatRunsAgainOnlyAfterAMoveOrHalfAMinute() {
        DefaultRouter router = withNetstat("");
        router.find(Set::of);
        assertThat(router.find(Set::of)).isEmpty();
        assertThat(runs).isOne();
        nowNanos += TimeUnit.SECONDS.toNanos(30);
        router.find(Set::of);
        router.find(() -> Set.of(ROUTER));
        assertThat(runs).isEqualTo(3);
    }
}
