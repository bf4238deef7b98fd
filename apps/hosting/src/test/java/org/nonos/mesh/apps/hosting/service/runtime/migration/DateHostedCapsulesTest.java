package org.nonos.mesh.apps.hosting.service.runtime.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.gateway.service.migration.GatewayData;
import org.nonos.mesh.protocol.identity.IdentityKey;

class DateHostedCapsulesTest {

    @Test
    void onlyACapsuleWithoutATimeGetsThatOfTheFile(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("capsules.json"),
                "[{\"kind\":\"site\"},{\"startedAtMillis\":null},{\"startedAtMillis\":5}]");
        Files.setLastModifiedTime(file, FileTime.fromMillis(7_000));
        GatewayData data = new GatewayData(folder, () -> new IdentityKey(new byte[IdentityKey.SEED_BYTES]));

        new DateHostedCapsules().apply(data);
        new DateHostedCapsules().apply(data);

        assertThat(file)
                .hasContent(
                        "[{\"kind\":\"site\",\"startedAtMillis\":7000},{\"startedAtMillis\":7000},{\"startedAtMillis\":5}]");
    }
}
