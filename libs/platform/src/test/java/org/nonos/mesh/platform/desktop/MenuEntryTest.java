package org.nonos.mesh.platform.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.platform.process.Programs;

class MenuEntryTest {
    @TempDir
    Path home;

    private final StringBuilder ran = new StringBuilder();
    private final Programs programs = command -> {
        ran.append(
                command.contains("import")
                        ? Files.readString(Path.of(command.getLast()), StandardCharsets.UTF_16)
                        : String.join(" ", command));
        return new Programs.Result(0, "");
    };

    @Test
    void aDesktopEntryEscapesItsProgram() throws Exception {
        MenuEntry entry = new XdgMenuEntry(home, programs);
        entry.install(List.of("/5% of $HOME/mesh"));
        Path file = home.resolve("applications/sovereign-mesh.desktop");
        assertThat(Files.readAllLines(file)).contains("Exec=env \"/5%% of \\\\$HOME/mesh\" desktop open %u");
        assertThat(ran).endsWith("x-scheme-handler/mesh");
        entry.remove();
        assertThat(file).doesNotExist();
    }

    @Test
    void windowsPassesALinkAsOneArgumentThatIsNoOption() throws Exception {
        MenuEntry entry = new WindowsMenuEntry(home, programs);
        entry.install(List.of("C:\\A B\\java.exe"));
        assertThat(ran).contains("@=\"\\\"C:\\\\A B\\\\java.exe\\\" desktop open -- \\\"%1\\\"\"");
        Path menu = home.resolve("Microsoft/Windows/Start Menu/Programs");
        assertThat(menu).isNotEmptyDirectory();
        entry.remove();
        assertThat(ran).contains("[-HKEY_CURRENT_USER\\Software\\Classes\\mesh]");
        assertThat(menu).isEmptyDirectory();
    }

    @Test
    void aMacApplicationIsSignedAfterItsLastChange() throws Exception {
        new MacMenuEntry(home, programs).install(List.of("/a \"b\"/mesh"));
        assertThat(ran)
                .containsSubsequence(
                        "quoted form of \"/a \\\"b\\\"/mesh\"", "CFBundleURLSchemes", "codesign", "lsregister -f");
    }

    @Test
    void aFailingToolFailsTheInstallation() {
        assertThatThrownBy(
                        () -> new XdgMenuEntry(home, _ -> new Programs.Result(4, "read-only")).install(List.of("mesh")))
                .hasMessageContainingAll("xdg-utils", "read-only");
    }
}
