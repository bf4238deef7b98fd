package org.nonos.mesh.ctl.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.ctl.file.Archive;
import org.nonos.mesh.install.CapsuleContent;
import org.nonos.mesh.install.DeclaredFolder;
import org.nonos.mesh.platform.file.UnixModes;
import org.nonos.mesh.platform.process.Programs;
import org.nonos.mesh.protocol.secret.KnownSecrets;
import org.nonos.mesh.protocol.wire.Bytes32;

class PrivateEntriesTest {
    private static final PackingRules USUAL = new PackingRules(List.of(), false);

    private Path repo;

    @BeforeEach
    void createRepository(@TempDir Path work) throws Exception {
        repo = work.resolve("repo");
        ((Programs) Programs::execute).require("git", "init", repo.toString());
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(repo.resolve(name).getParent());
        return Files.writeString(repo.resolve(name), text);
    }

    private void create(String... names) throws IOException {
        for (String name : names) {
            write(name, "text");
        }
    }

    private Map<String, Omission> omitted(String folder, PackingRules rules, FolderSelection.Use use)
            throws IOException {
        Map<String, Omission> omitted = FolderSelection.of(repo.resolve(folder), rules, use, false).omitted;
        omitted.remove(".git/");
        return omitted;
    }

    private Map<String, Omission> omitted(String folder) throws IOException {
        return omitted(folder, USUAL, FolderSelection.Use.CAPSULE);
    }

    @Test
    void whatGitIgnoresStaysHereUnlessItIsABuild() throws IOException {
        write(
                ".gitignore",
                "config/secrets.yml\n*.tfvars\n!demo.tfvars\nuploads/\ndist\nnode_modules/\n*.pyc\n./odd\n");
        write(".git/info/exclude", "notes");
        write("node_modules/a/.gitignore", "index.js");
        create("config/secrets.yml", "lib/prod.tfvars", "demo.tfvars", "uploads/1.jpg", "notes", "app.pyc");
        create("dist/x.js", "node_modules/a/index.js", ".hg/store", "a/.svn/wc.db");
        Files.createSymbolicLink(repo.resolve("shortcut"), Path.of("uploads/1.jpg"));

        Set<String> withheld =
                Set.of("config/secrets.yml", "lib/prod.tfvars", "uploads/", "notes", "shortcut", ".hg/", "a/.svn/");
        assertThat(omitted("")).containsOnlyKeys(withheld);
        assertThat(omitted("", USUAL, FolderSelection.Use.SHARE))
                .containsKeys("dist/", "node_modules/", "app.pyc")
                .hasSize(withheld.size() + 3);
        assertThat(omitted("dist", USUAL, FolderSelection.Use.SHARE)).isEmpty();
        assertThat(omitted("", USUAL, FolderSelection.Use.LOCAL)).containsOnlyKeys(".hg/", "a/.svn/");
    }

    @Test
    @Tag("slow")
    void thePatternsThatGitAppliesToAllRepositoriesCountLast() throws Exception {
        Path global = Files.writeString(repo.resolveSibling("ignore"), "*.tfvars");
        Programs git = Programs::execute;
        git.require("git", "-C", repo.toString(), "config", "core.excludesFile", global.toString());
        write(".gitignore", "!demo.tfvars");
        create("app/prod.tfvars", "app/demo.tfvars");

        assertThat(omitted("app")).containsOnlyKeys("prod.tfvars");
    }

    @Test
    void theFoldersAboveCountWithinARepository() throws IOException {
        write(".gitignore", "/app/config/secrets.yml");
        create("app/config/secrets.yml", "app/index.html");
        assertThat(omitted("app")).containsOnlyKeys("config/secrets.yml");

        write("app/.git", "gitdir: elsewhere");
        assertThat(omitted("app")).containsOnlyKeys(".git");
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop/", "/shop/*", "shop/**", "*"})
    void aFolderThatIsIgnoredAsAWholeCanBeNamed(String pattern) throws IOException {
        write(".gitignore", "*.js\n" + pattern);
        create("shop/app.js", "shop/web/app.js");

        assertThat(omitted("shop")).isEmpty();
        assertThat(omitted("shop/web")).isEmpty();
    }

    @Test
    void settingsAndDataThatAPatternNamesStayHereEvenInsideABuild() throws IOException {
        write(".gitignore", "dist\n*.js\n*.sql\nsecrets.json\n");
        create(
                "dist/app.js",
                "dist/manifest.json",
                "dist/secrets.json",
                "dist/db/dump.sql",
                "dist/node_modules/a/schema.sql");

        assertThat(omitted("")).containsOnlyKeys("dist/secrets.json", "dist/db/dump.sql");
        assertThat(omitted("dist")).containsOnlyKeys("secrets.json", "db/dump.sql");
    }

    @Test
    void aPatternCountsInsidePackagesThatAreNotIgnored() throws IOException {
        write(".gitignore", "/vendor/license-key.txt\noutput/");
        create("vendor/license-key.txt", "vendor/lib.php", "output/customers.csv");

        assertThat(omitted("")).containsOnlyKeys("vendor/license-key.txt", "output/");
    }

    @Test
    void anIncludedSecretStaysPrivateWhereItIsUnpacked(@TempDir Path server) throws Exception {
        create("index.html");
        UnixModes.set(write(".env", "KEY=1"), 0600);
        PackingRules rules = new PackingRules(List.of(), List.of(".env"), false, false);
        FolderSelection selection = FolderSelection.of(repo, rules, FolderSelection.Use.CAPSULE, false);
        ScannedFolder folder = ScannedFolder.scan(selection, KnownSecrets.NONE, _ -> {});
        try (InputStream zip = new FolderCapsule(
                        folder, PackedLinks.none(), selection.ownerOnly(), ReleaseCache.none(), false);
                DeclaredFolder declared = new DeclaredFolder(server, _ -> {})) {
            byte[] bytes = zip.readAllBytes();
            Archive.unpack(Files.write(server.resolve("app.zip"), bytes), server.resolve("got"), false, false, _ -> {});
            declared.show(Bytes32.ZERO, () -> new CapsuleContent("app.zip", ArchiveBytes.of(bytes)));
        }

        assertThat(UnixModes.of(server.resolve("got/.env"))).isEqualTo(0600);
        assertThat(UnixModes.of(server.resolve("current/.env"))).isEqualTo(0600);
        assertThat(UnixModes.of(server.resolve("current/index.html"))).isEqualTo(0644);
    }

    @Test
    void aBuildMayIgnoreItself() throws IOException {
        write("dist/.gitignore", "*\n!.gitignore");
        create("dist/app.js");

        assertThat(omitted("")).isEmpty();
        assertThat(omitted("dist")).isEmpty();
    }

    @Test
    void aFileOrFolderThatOnlyItsOwnerCanReadStaysHere() throws IOException {
        create("index.html", "mail/inbox", "dist/app.js");
        UnixModes.set(write("config/token", "text"), 0600);
        UnixModes.set(write("for-the-group", "text"), 0640);
        UnixModes.set(repo.resolve("mail"), 0700);
        UnixModes.set(repo.resolve("dist"), 0700);
        Map<String, Omission> both = Map.of("config/token", Omission.OWNER_ONLY, "mail/", Omission.OWNER_ONLY);
        assertThat(omitted("")).isEqualTo(both);
        assertThat(omitted("", USUAL, FolderSelection.Use.SHARE)).isEqualTo(both);

        UnixModes.set(repo, 0700);
        assertThat(omitted("")).isEqualTo(both);
        assertThat(omitted("", USUAL, FolderSelection.Use.SHARE)).isEmpty();
    }

    @Test
    void aBuildUnderAStrictUmaskPasses() throws IOException {
        create("out/.gitkeep");
        UnixModes.set(write("out/index.html", "text"), 0600);
        UnixModes.set(write("out/pages/a.html", "text"), 0600);
        UnixModes.set(repo.resolve("out/pages"), 0700);

        assertThat(omitted("out")).isEmpty();
    }

    @Test
    void aReleaseStopsUntilEachFileIsIncludedOrExcluded() throws IOException {
        write(".gitignore", "db.sqlite3\nseed.sql\n*.log");
        write("npm-debug.log", "text");
        try (Source source = Source.ofFolder(repo, USUAL, Source.Checks.FORMATS_ONLY)) {
            source.requireComplete();
            assertThat(source.omitted()).containsKey("npm-debug.log");
        }
        Files.delete(repo.resolve("npm-debug.log"));
        create("index.html", "db.sqlite3", "seed.sql");
        UnixModes.set(write("token", "text"), 0600);
        try (Source source = Source.ofFolder(repo, USUAL, Source.Checks.FORMATS_ONLY)) {
            assertThatThrownBy(source::requireComplete)
                    .hasMessageContainingAll("db.sqlite3 (Git ignores it)", "token (only its owner can read it)");
        }

        write(".meshignore", "!seed.sql\n!.meshignore");
        PackingRules decided = new PackingRules(List.of("db.sqlite3"), List.of("token"), false, false);
        assertThat(omitted("", decided, FolderSelection.Use.CAPSULE))
                .isEqualTo(Map.of("db.sqlite3", Omission.EXCLUDE_OPTION));
        assertThat(omitted("", new PackingRules(List.of(), true), FolderSelection.Use.CAPSULE))
                .isEmpty();
    }

    @Test
    void aFileThatIsNamedBesideOthersPasses() throws IOException {
        write(".gitignore", "*.csv");
        create("named.csv", "team/found.csv");
        List<Path> paths = List.of(repo.resolve("named.csv"), repo.resolve("team"));

        assertThat(FolderSelection.ofSeveral(paths, List.of(), false, false).omitted)
                .containsOnlyKeys("team/found.csv");
    }
}
