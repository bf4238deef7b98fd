package org.nonos.mesh.ctl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.protocol.wire.Hashes;

/** Nothing leaves unasked, and what leaves is what was on the disk at one moment. */
class SafePublishingTest extends WithFakeNode {

    private static final byte[] KEY = Arrays.copyOf(HexFormat.of().parseHex("4e4d494b0100010000000304"), 88);
    private static final String PEM = "-----BEGIN OPENSSH PRIVATE KEY-----\n" + "QUJD".repeat(16);
    /** More than the sockets' buffers hold. */
    private static final int LARGE_BYTES = 24 << 20;

    @TempDir
    Path folder;

    @BeforeEach
    void answer() {
        node.on("POST capsules?name=x&version=1", 201, "{}").on("POST capsules?name=x.folder.zip&version=1", 201, "{}");
    }

    @Test
    void aNodesSecretsAreRefusedUnderAnyName() throws IOException {
        Files.write(write("cat.jpg", ""), KEY);
        Files.write(write("old/gateway/identity.key", ""), KEY);
        write("run.sh", "curl -H 'Authorization: Bearer " + FakeNode.TOKEN + "'");
        write("read-token", "ab".repeat(32));
        Files.writeString(
                data.resolve("mesh.properties"), "mesh.gateway.passphrase-file = " + write("word", "sunflower"));

        for (Ran ran : List.of(publish(folder), publish(folder, "--include-secrets"), publish(folder, "--dry-run"))) {
            assertThat(ran.status()).isEqualTo(1);
            assertThat(ran.err()).endsWith("""
                    --exclude:
                      old/ is a node's data folder
                      cat.jpg contains a node's identity key
                      read-token contains a node's token or passphrase
                      run.sh contains this node's admin token
                      word contains this node's passphrase
                    """);
        }
        assertThat(publish(folder.resolve("old")).err()).contains("is a node's data folder");
        assertThat(publish(folder.resolve("cat.jpg")).err()).contains("identity key");
        assertThat(Ran.of("demo", "--exit", folder + "/cat.jpg").err()).contains("identity key");
        assertThat(uploads()).isEmpty();
    }

    @Test
    void aPipeThatEndsInASecretNeverArrivesWhole() {
        InputStream real = System.in;
        try {
            System.setIn(new ByteArrayInputStream(
                    ByteBuffer.allocate(300_088).put(300_000, KEY).array()));
            assertThat(publish(Path.of("-")).err()).contains("error: standard input contains a node's identity key");
        } finally {
            System.setIn(real);
        }
        assertThat(uploads()).isEmpty();
    }

    @Test
    void wellKnownSecretFilesAreLeftOutAndListedUnlessIncluded() throws IOException {
        List<String> secret = List.of(".env", "app/.env.local", ".ssh/id_ed25519", ".aws/credentials", "deploy");
        List<String> harmless =
                List.of(".env.example", ".gitignore", ".ssh/id_ed25519.pub", ".well-known/a", "talk.key");
        for (String name : Stream.concat(secret.stream(), harmless.stream()).toList()) {
            write(name, name.equals("deploy") ? PEM : "x");
        }

        String told = publish(folder).err();
        assertThat(publishedFiles()).isEqualTo(harmless);
        assertThat(told)
                .contains(secret.stream().map(it -> "leaving out " + it + " (").toList())
                .contains("--include-secrets");
        assertThat(publish(folder, "--include-secrets").err()).doesNotContain("leaving out");
        assertThat(publishedFiles()).containsAll(secret);
    }

    @Test
    void patternsFollowGitignore() throws IOException {
        for (String name :
                "a.log keep.log top sub/top sub/b.log build/keep.log sub/build d/e/f.tmp #x .env late.log".split(" ")) {
            write(name, "x");
        }
        Files.createSymbolicLink(folder.resolve("link"), data);
        Files.writeString(
                folder.resolve(".meshignore"),
                "*.log\r\n# a comment\r\n!keep.log\r\n!late.log\r\n/top  \r\nbuild/\r\nd/**/*.tmp\r\n\\#x\r\n!.env",
                StandardCharsets.UTF_16);
        write("sub/.meshignore", "!/b.log\n.meshignore\n");

        assertThat(publish(folder, "--exclude", "link", "--exclude", "late.*").status())
                .isZero();
        assertThat(publishedFiles()).containsExactly("keep.log", "sub/b.log", "sub/build", "sub/top");
    }

    @Test
    void aPatternThatWouldSilentlyProtectNothingIsRefused() throws IOException {
        write("drafts/a", "x");
        assertThat(publish(folder, "--exclude", folder + "/drafts").err()).contains("write \"/drafts\"");
        assertThat(publish(folder, "--exclude", "./drafts").err()).contains("can match nothing");
        assertThat(publish(Path.of(""), "--dry-run").err()).contains("FILE is empty");
        write(".meshignore", "\n[drafts\n");
        assertThat(publish(folder).err()).contains(".meshignore, line 2");
        Files.writeString(folder.resolve(".meshignore"), "entwürfe", ISO_8859_1);
        assertThat(publish(folder).err()).contains("save it as UTF-8");
        assertThat(uploads()).isEmpty();
    }

    @Test
    void aGitignoreInAnotherEncodingWorksAsItDoesForGit() throws IOException {
        write("notes.txt", "x");
        write("private.log", "x");
        Files.writeString(folder.resolve(".gitignore"), "# généré\nentwürfe\n*.log\n", ISO_8859_1);

        Ran ran = publish(folder, "--dry-run", "--json");

        assertThat(ran.status()).as(ran.err()).isZero();
        assertThat(ran.out().split("leftOut"))
                .satisfiesExactly(
                        files -> assertThat(files).contains("notes.txt").doesNotContain("private.log"),
                        leftOut -> assertThat(leftOut).contains("private.log"));
    }

    @Test
    void anExcludeThatMatchesNothingIsReported() throws IOException {
        write("pay.csv", "x");
        write("b", "x");
        Ran ran = publish(folder, "--exclude", "pay.cvs", "--exclude", "b", "--exclude", "b*");
        assertThat(ran.status()).isZero();
        assertThat(ran.err()).contains("warning: --exclude \"pay.cvs\"").containsOnlyOnce("matches nothing");
    }

    @Test
    void aPatternThatMissesThePathWhichItSpellsIsRefused() throws IOException {
        write("[2024] tax/t", "x");
        Ran ran = publish(folder, "--exclude", "[2024] tax");
        assertThat(ran.status()).isEqualTo(64);
        assertThat(ran.err()).contains("write \"\\[2024\\] tax\"");
        write(".meshignore", "t # mine");
        assertThat(publish(folder).err()).contains(".meshignore, line 1", "does not match [2024] tax/t");
        assertThat(uploads()).isEmpty();
    }

    @Test
    void aDryRunListsSizesAndAsksNoNode() throws IOException {
        write("a", "x".repeat(1_500));
        write("b/c", "x");

        assertThat(publish(folder, "--dry-run", "--exclude", "b"))
                .isEqualTo(
                        new Ran(
                                0,
                                """
                  1.50 kB  a
                 left out  b/ (--exclude)
                would publish 1 file as "x.folder.zip", 1.60 kB; nothing was published
                """,
                                "this capsule is public: every node of the mesh can read it, and it carries this node's name\n"));
        assertThat(publish(folder, "--dry-run", "--exclude", "b", "--json").out())
                .isEqualToIgnoringWhitespace("""
                {"name":"x.folder.zip","length":1600,"files":[{"path":"a","length":1500}],
                 "leftOut":[{"path":"b/","reason":"exclude"}]}""");
        assertThat(node.calls()).isEmpty();
    }

    @Test
    void aFileThatIsRewrittenDuringTheUploadIsRefusedByName() throws IOException {
        Path file = Files.write(folder.resolve("image"), new byte[LARGE_BYTES]);
        FileTime modified = Files.getLastModifiedTime(file);
        node.beforeUpload(() -> {
            byte[] other = new byte[LARGE_BYTES];
            Arrays.fill(other, (byte) (1 + node.calls().size()));
            return Files.setLastModifiedTime(Files.write(file, other, StandardOpenOption.WRITE), modified);
        });

        for (Ran ran : List.of(publish(file), publish(folder))) {
            assertThat(ran.status()).isEqualTo(1);
            assertThat(ran.err()).contains(file + " changed while it was read");
        }
        assertThat(uploads()).isEmpty();
    }

    @Test
    void theNodeIsAskedForRoomBeforeAnyFileIsRead() throws IOException {
        Files.write(folder.resolve("a"), KEY);
        node.on("POST storage/room?bytes=188", 507, "{\"detail\":\"no room\"}");

        assertThat(publish(folder)).isEqualTo(new Ran(1, "", "error: no room\n"));
    }

    @Test
    void aFolderGivesTheBytesThatEarlierReleasesMadeOfIt() throws IOException {
        write("a/größe", "x".repeat(200_000));
        write("a.b", "");
        write("a0", "#!/bin/sh").toFile().setExecutable(true);
        write(".git/HEAD", "x");
        Files.createDirectory(folder.resolve("empty"));

        assertThat(publish(folder).err()).startsWith("leaving out .git\n");
        assertThat(Hashes.sha256(uploads().getLast()).hex())
                .isEqualTo("cb3b67261690a11e3535dd861e478dd874572e24e8bf795cbe501662d27a3ac0");
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    private Ran publish(Path what, String... options) {
        return mesh(List.of("capsule", "publish", what.toString(), "--name", "x"), options);
    }

    private List<byte[]> uploads() {
        return node.calls().stream()
                .filter(it -> it.target().startsWith("capsules?"))
                .map(FakeNode.Call::body)
                .toList();
    }

    private List<String> publishedFiles() throws IOException {
        List<String> names = new ArrayList<>();
        try (ZipInputStream zip =
                new ZipInputStream(new ByteArrayInputStream(uploads().getLast()))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (!entry.isDirectory()) {
                    names.add(entry.getName());
                }
            }
        }
        return names;
    }
}
