package org.nonos.mesh.ctl.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.nonos.mesh.ctl.publish.TestTrees.describe;
import static org.nonos.mesh.ctl.publish.TestTrees.unpack;
import static org.nonos.mesh.ctl.publish.TestTrees.zip;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Path;
import java.util.zip.ZipException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.install.CapsuleContent;
import org.nonos.mesh.install.DeclaredFolder;
import org.nonos.mesh.install.unpack.Unpacking;
import org.nonos.mesh.platform.file.DiskProbe;
import org.nonos.mesh.protocol.wire.Bytes32;

class ArchiveLinksTest {
    @TempDir
    Path work;

    @ParameterizedTest
    @ValueSource(
            strings = {
                // These two words have the same length and the same CRC-32.
                "a=plumless b~a=buckeroo",
                "a=1 b~a=12",
                "b~gone=1",
                "b~b=1",
                "a~b=1 b~a=1",
                "a=1 b~/a=1",
                "a=1 b~../out/a=1",
                "a=1 b~gone/../a=1",
                "d/= b~d=",
                "a= e/~a=",
                "d/= d/a=1 e/~d=",
                "d/= e/~d= e/a=1",
                "d/= d/a=1 e/~d= e/a=2",
                "d/= d/a=1 e/~d= e/a>1",
                "e/~.=",
                "a=1 d/up>.. b~d/up/../a=1"
            })
    void aMarkerThatDisagreesWithItsCopyIsRefused(String entries) {
        assertThatThrownBy(() -> unpack(zip(entries), work.resolve("out"), true))
                .hasMessageContaining("no copy of that link's target");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a>.. a/escaped=1",
                "a/escaped=1 a>..",
                "a>.. a/escaped>x",
                "a>../escaped ./a=1",
                "a/>.. a/escaped=1",
                "a>",
                "a>b\0c"
            })
    void nothingIsWrittenThroughALink(String entries) {
        assertThatThrownBy(() -> unpack(zip(entries), work.resolve("out"), true))
                .isInstanceOf(ZipException.class);
        assertThat(work).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a>/etc/passwd",
                "a>..",
                "d/a>../../x",
                "d/x=1 d/up>.. a>d/up/../x",
                "a=1 b>../out/a",
                "public/a>../.env",
                "a>b b>a"
            })
    void aLinkToNothingInsideNeedsTheReadersConsent(String entries) throws IOException {
        byte[] zip = zip(entries);

        assertThatThrownBy(() -> Unpacking.plan(ArchiveBytes.of(zip), true))
                .isInstanceOfSatisfying(
                        ZipException.class,
                        it -> assertThat(Unpacking.sentence(it)).contains("--allow-outside-links"));
        assertThat(describe(unpack(zip, work.resolve("out"), true))).contains(">");
    }

    @Test
    void linksWithinTheFolderNeedNoConsent() throws IOException {
        Unpacking.plan(ArchiveBytes.of(zip("a>b b>d/c d/c=1 d/up>.. e>empty empty/=")), true)
                .writeInto(work.resolve("out"), DiskProbe.rules(work, work.resolve("out")), false, _ -> {});

        assertThat(describe(work.resolve("out"))).isEqualTo("a>b b>d/c d/c=1 d/up>.. e>empty");
    }

    @Test
    void aFolderOfTheNodesSettingsNeedsTheSameConsent() throws Exception {
        ArchiveBytes archive = ArchiveBytes.of(zip("a=1 b>../../own"));
        try (DeclaredFolder folder = new DeclaredFolder(work, _ -> {})) {
            assertThatThrownBy(() -> folder.show(Bytes32.ZERO, () -> new CapsuleContent("app.zip", archive)))
                    .hasMessageContaining("not in the capsule");
            assertThat(work.resolve("current")).doesNotExist();

            folder.show(Bytes32.ZERO, () -> new CapsuleContent("app.zip", archive, true));

            assertThat(work.resolve("current/b")).isSymbolicLink();
        }
    }

    @Test
    void copiesThatBecomeLinksNeedNoRoom() throws IOException {
        String large = "x".repeat(10 * 4_096);
        ArchiveBytes archive = ArchiveBytes.of(zip("a=" + large + " b~a=" + large));

        assertThat(Unpacking.plan(archive, true, false, () -> true).diskBytes()).isEqualTo(11 * 4_096);
        assertThat(Unpacking.plan(archive, true, false, () -> false).diskBytes())
                .isEqualTo(20 * 4_096);
    }

    @Test
    void linksFollowTheSubstitutesOfADiskThatIgnoresCase() throws IOException {
        try (FileSystem disk = Jimfs.newFileSystem(Configuration.osX().toBuilder()
                .setAttributeViews("basic", "owner", "posix", "unix")
                .build())) {
            Path out = unpack(zip("A>.. a/x=1 F=2 f=3 file~f=3 folder>a same>./F"), disk.getPath("/out"), true);

            assertThat(out.resolve("file")).isSymbolicLink().hasContent("3");
            assertThat(out.resolve("folder/x")).hasContent("1");
            assertThat(describe(out)).contains("same>./F");
            assertThat(out.resolveSibling("x")).doesNotExist();
        }
    }

    @Test
    void windowsGetsOnlyDirectLinksWithinTheFolder() throws IOException {
        try (FileSystem disk = Jimfs.newFileSystem(Configuration.windows().toBuilder()
                .setAttributeViews("basic", "owner", "dos", "acl")
                .build())) {
            Path out = disk.getPath("C:\\work\\out");

            assertThat(describe(unpack(zip("a>b b>d/c d/c=1"), out, true))).isEqualTo("a>d/c b>d/c d/c=1");
            assertThatThrownBy(() -> unpack(zip("a>C:\\other"), out.resolveSibling("two"), true))
                    .hasMessageContaining("cannot be created here");
        }
    }
}
