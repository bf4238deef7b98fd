package org.nonos.mesh.ctl.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks which settings a restored node of the package reads. */
class PackagedSettingsTest {
    private static final String NEW_MACHINE =
            "# Settings\n#mesh.realm=nonos\nmesh.state.storage.free-floor-bytes=1 GB\n";
    private static final String BACKUP =
            "mesh.realm=shop\n" + NEW_MACHINE + "mesh.gateway.follows=seed a,\\\n  seed b\n";

    @TempDir
    Path data;

    @TempDir
    Path etc;

    private PackagedSettings settings;

    @BeforeEach
    void restore() throws IOException {
        Files.writeString(data.resolve("mesh.properties"), BACKUP);
        settings = new PackagedSettings(data, etc);
    }

    @Test
    void equalSettingsAreLinkedWithoutAWord() throws IOException {
        edit(BACKUP);
        assertThat(settings.link()).isEmpty();
        assertThatTheNodeReadsTheEditedFile();
    }

    @Test
    void changesSinceTheBackupStayInForce() throws IOException {
        edit("MESH_REALM: other\nmesh.gateway.follows =seed c\n" + NEW_MACHINE + "mesh.connection.metered=true");
        assertThat(settings.link().orElseThrow()).contains("differs from the backup's settings");
        assertThatTheNodeReadsTheEditedFile();
        assertThat(data.resolve("mesh.properties.from-backup")).hasContent(BACKUP);
    }

    @Test
    void onANewMachineTheNodeKeepsItsSettingsUntilTheyAreCopied() throws IOException {
        edit(NEW_MACHINE);
        assertThat(settings.link().orElseThrow()).contains("lacks mesh.realm, mesh.gateway.follows;");
        settings.settle();
        assertThat(data.resolve("mesh.properties")).hasContent(BACKUP);

        edit(BACKUP + "mesh.connection.metered=true");
        settings.settle();
        assertThatTheNodeReadsTheEditedFile();
    }

    @Test
    void anEditIsNeverIgnored() throws IOException {
        edit(NEW_MACHINE);
        settings.link();
        edit(NEW_MACHINE + "mesh.realm=other");
        assertThatThrownBy(settings::settle).hasMessageContainingAll("would ignore", "lacks mesh.gateway.follows;");

        Files.delete(data.resolve("mesh.properties.from-backup"));
        settings.settle();
        assertThatTheNodeReadsTheEditedFile();
    }

    @Test
    void aBackupFindsSettingsAfterTheRestoredOnesWereDeleted() throws IOException {
        edit(NEW_MACHINE);
        settings.link();
        Files.delete(data.resolve("mesh.properties.from-backup"));
        settings.renewLink();
        assertThatTheNodeReadsTheEditedFile();
    }

    @Test
    void aDataFolderThatWasMovedAwayGetsItsLinkAgain() throws IOException {
        edit(BACKUP);
        new PackagedSettings(data.resolve("new"), etc).settle();
        assertThat(data.resolve("new/mesh.properties")).isSymbolicLink().hasContent(BACKUP);
    }

    private void edit(String text) throws IOException {
        Files.writeString(etc.resolve("mesh.properties"), text);
    }

    private void assertThatTheNodeReadsTheEditedFile() throws IOException {
        assertThat(Files.isSameFile(data.resolve("mesh.properties"), etc.resolve("mesh.properties")))
                .isTrue();
    }
}
