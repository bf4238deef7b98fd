package org.nonos.mesh.ctl.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.platform.file.PrivateFiles;
import org.nonos.mesh.platform.file.UnixModes;
import org.nonos.mesh.platform.process.UnprivilegedShell;

/** Runs checks in a real shell. Only root's checks change their account, so other users expect to stay themselves. */
@Tag("slow")
class CheckAccountTest {
    private final boolean root = UnprivilegedShell.isNeeded();

    @TempDir
    Path work;

    private Path state;
    private Path release;

    @BeforeEach
    void stage() throws IOException {
        state = PrivateFiles.createFolder(work.resolve("state"));
        release = PrivateFiles.createFolder(state.resolve("content"));
        UnixModes.set(Files.writeString(release.resolve("version"), "2"), 0600);
    }

    private void check(String command) throws IOException, InterruptedException {
        Map<String, String> variables = Map.of("MESH_RELEASE", release.toString(), "WORK", work.toString());
        new ShellHook(command, Optional.empty(), true)
                .run(new UpdateHook.Run(variables, Optional.of(release), () -> false, state.resolve("process")));
    }

    @Test
    void rootsCheckReadsItsReleaseAndNothingElseOfRoot() throws Exception {
        UnixModes.set(work, 0755);
        UnixModes.set(Files.writeString(work.resolve("key"), "secret"), 0600);

        check(
                "id -un >user; cat \"$MESH_RELEASE/version\" >read; cat \"$WORK/key\" >stolen; touch \"$WORK/planted\"; true");

        assertThat(release.resolve("user")).hasContent(root ? "nobody" : System.getProperty("user.name"));
        assertThat(release.resolve("read")).hasContent("2");
        assertThat(release.resolve("stolen")).hasContent(root ? "" : "secret");
        assertThat(Files.exists(work.resolve("planted"))).isEqualTo(!root);
    }

    @Test
    void theFolderAndItsAdditionsComeBackAfterAFailure() throws Exception {
        assertThatThrownBy(() ->
                        check("ln -s /var/lib/app data; mkdir cache; cp /bin/sh cache/sh; chmod 4777 cache/sh; exit 3"))
                .hasMessage("ended with status 3");

        for (String name : new String[] {"", "version", "data", "cache", "cache/sh"}) {
            assertThat(Files.getOwner(release.resolve(name), LinkOption.NOFOLLOW_LINKS))
                    .as(name)
                    .isEqualTo(Files.getOwner(work));
        }
        assertThat((int) Files.getAttribute(release.resolve("cache/sh"), "unix:mode") & 07777)
                .isEqualTo(root ? 0755 : 04777);
        assertThat(UnixModes.of(state)).isEqualTo(0700);
        assertThat(UnixModes.of(release.resolve("version"))).isEqualTo(0600);
    }

    @Test
    void onlyALineThatWhollyChangesItsUserStartsAsRoot() {
        assertThat(new String[] {
                    "runuser -u nobody -- node --check server.js",
                    "/usr/sbin/runuser -u app -- sh -c './a && ./b' >/dev/null 2>&1",
                    "sudo -u app \"$MESH_RELEASE/run\""
                })
                .allMatch(CheckAccount::choosesItself);
        assertThat(new String[] {
                    "./run",
                    "summary ./run",
                    "runuser -u app -- ./a && ./b",
                    "runuser -u app -- ./a\n./b",
                    "runuser -u app -- echo \"$(./b)\"",
                    "runuser -u app -- echo `./b`"
                })
                .noneMatch(CheckAccount::choosesItself);
    }
}
