package org.nonos.mesh.kit.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.kit.http.AllowedHosts;
import org.nonos.mesh.kit.http.HostFilter;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class HostWiringTest {
    @Test
    void aServiceAnswersToItsOwnNameBesideTheListedOnes(@TempDir Path folder) {
        new ApplicationContextRunner()
                .withUserConfiguration(KitAutoConfiguration.class)
                .withPropertyValues(
                        "mesh.data-dir=" + folder,
                        "mesh.layers=trust",
                        "mesh.local.mode=in-process",
                        "mesh.local.targets.trust=trust:9642",
                        "mesh.http-hosts=shop.example")
                .run(context -> {
                    AllowedHosts hosts = context.getBean(HostFilter.class).hosts();
                    assertThat(hosts.admits("trust:8642")).isTrue();
                    assertThat(hosts.admits("shop.example")).isTrue();
                    assertThat(hosts.admits("evil.example:8642")).isFalse();
                });
    }
}
