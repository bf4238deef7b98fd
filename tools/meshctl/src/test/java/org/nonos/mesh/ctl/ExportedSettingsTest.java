package org.nonos.mesh.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.ctl.run.FolderSettings;
import org.nonos.mesh.zone.DialPolicy;

class ExportedSettingsTest {
    @Test
    void aRestoreNamesTheKeyFileAndNeverBringsAnOldKeyBackIntoUse(@TempDir Path work) throws IOException {
        Path data = work.resolve("data");
        WithFakeZone.done(Ran.of("init", "--realm", "fleet", "--new-realm-key", "--data", data.toString()));
        Files.writeString(Files.createDirectories(data.resolve("gateway")).resolve("identity.key"), "key");
        String file = work.resolve("id.zip").toString();
        WithFakeZone.done(Ran.of("identity", "export", file, "--data", data.toString()));

        assertThat(Ran.of("restore", file, "--data", work.resolve("copy").toString())
                        .out())
                .contains("only from " + data.resolve("realm-key"));

        String key = Files.readString(data.resolve("realm-key"));
        Files.move(data, work.resolve("lost"));
        assertThat(Ran.of("restore", file, "--data", data.toString()).out()).contains("cannot start until then");
        assertThat(data.resolve("realm-key")).doesNotExist();
        assertThat(data.resolve("realm-key.from-backup")).hasContent(key);
    }

    @Test
    void anIdentityExportCarriesTheDialPolicyButNoPorts(@TempDir Path work) throws IOException {
        Path data = work.resolve("data");
        Files.writeString(Files.createDirectories(data.resolve("gateway")).resolve("identity.key"), "key");
        String never = "--" + DialPolicy.SETTING + "=never";
        FolderSettings.remember(data, List.of("--mesh.gateway.link-port=1", never));
        String file = work.resolve("id.zip").toString();
        Path copy = work.resolve("copy");

        WithFakeZone.done(Ran.of("identity", "export", file, "--data", data.toString()));
        WithFakeZone.done(Ran.of("restore", file, "--data", copy.toString()));

        assertThat(FolderSettings.of(copy).dialPolicy()).contains(DialPolicy.NEVER);
        assertThat(FolderSettings.of(copy).arguments()).containsExactly(never);
    }
}
