package org.nonos.mesh.apps.sharing.zone.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.zone.selection.Exclusion;

class TarSelectionTest {
    private static final String KEY = "AGE-SECRET-KEY-1" + "A".repeat(58);

    /** @param files each as PATH or PATH=CONTENT */
    private static Map<String, Exclusion> leftOut(String root, boolean includeSecrets, String... files)
            throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(out)) {
            for (String file : files) {
                String[] parts = (file + "=").split("=", -1);
                TarArchiveEntry entry = new TarArchiveEntry(parts[0]);
                entry.setSize(parts[1].length());
                tar.putArchiveEntry(entry);
                tar.write(parts[1].getBytes(ISO_8859_1));
                tar.closeArchiveEntry();
            }
        }
        return TarSelection.leftOut(new ByteArrayInputStream(out.toByteArray()), root, includeSecrets, true);
    }

    @Test
    void secretsAreLeftOutByNameParentOrContent() throws IOException {
        assertThat(leftOut(
                        "",
                        false,
                        ".ENV",
                        ".env.example",
                        ".aws/config",
                        ".aws/credentials",
                        "notes=" + KEY,
                        "program=\0" + KEY,
                        "passphrase/",
                        "a/passphrase"))
                .containsOnlyKeys(".ENV", ".aws/credentials", "notes", "a/passphrase");
        assertThat(leftOut(".ssh", false, "work", "work.pub")).isEqualTo(Map.of("work", Exclusion.SECRET));
    }

    @Test
    void aDatabaseWhoseChangesMayLieInAJournalIsRefused() throws IOException {
        String inWalMode = "crm.db=SQLite format 3\0\20\0\2\2";
        String log = "crm.db-wal=\67\177\6\202";

        assertThatThrownBy(() -> leftOut("", false, inWalMode)).hasMessageContaining("Choose its whole folder");
        assertThatThrownBy(() -> leftOut("crm", false, inWalMode, log)).hasMessageContaining("is in use");
        assertThatThrownBy(() -> leftOut("crm", false, "a.db-journal=\331\325\5\371\40\241\143\327"))
                .hasMessageContaining("is in use");
        assertThat(leftOut("crm", false, inWalMode, "crm.db-wal", "travel-journal=Monday"))
                .isEmpty();
        assertThat(leftOut("", false, "old.db=SQLite format 3\0\20\0\1\1")).isEmpty();
        assertThat(leftOut("crm", false, ".meshignore=crm.db*", inWalMode, log))
                .containsOnlyKeys(".meshignore", "crm.db", "crm.db-wal");
    }

    @Test
    void secretsCanBeIncludedButNotVersionControl() throws IOException {
        assertThat(leftOut("", true, ".env", "notes=" + KEY, ".git/", ".mesh-get-0a/"))
                .isEqualTo(Map.of(".git/", Exclusion.GIT, ".mesh-get-0a/", Exclusion.WORKING_FOLDER));
    }

    @Test
    void anIgnoreFileAppliesInAndBelowItsFolder() throws IOException {
        assertThat(leftOut(
                        "",
                        false,
                        ".meshignore=*.log",
                        "a/.meshignore=!k.log\n.*",
                        "a/b/k.log",
                        "a/b/c.log",
                        "ab/k.log"))
                .containsOnlyKeys(".meshignore", "a/.meshignore", "a/b/c.log", "ab/k.log");
        assertThatThrownBy(() -> leftOut("", false, "a/.meshignore=./b"))
                .isInstanceOf(ZoneFailure.class)
                .hasMessageContaining("a/.meshignore, line 1");
    }

    @Test
    void whatGitIgnoresIsLeftOutUnlessItIsABuild() throws IOException {
        String[] entries = {".gitignore=*.yml\ndist\ndata", "a/b.yml", "dist/", "dist/b.yml", "data/", "a/c"};
        assertThat(leftOut("", false, entries))
                .isEqualTo(Map.of(
                        "a/b.yml",
                        Exclusion.GIT_IGNORED,
                        "data/",
                        Exclusion.GIT_IGNORED,
                        "dist/b.yml",
                        Exclusion.GIT_IGNORED));
        assertThat(leftOut("", true, entries)).isEmpty();
    }

    @Test
    void aRequestIsBounded() {
        String[] many = Collections.nCopies(TarSelection.MAX_ENTRIES + 1, "a").toArray(String[]::new);
        assertThatThrownBy(() -> leftOut("", false, many)).hasMessageContaining("at most 4,096 paths");
        String large = ".meshignore=" + " ".repeat(1 << 20);
        assertThatThrownBy(() -> leftOut("", false, large, "a/" + large, "b/.meshignore=x"))
                .hasMessageContaining("2 MiB together");
    }
}
