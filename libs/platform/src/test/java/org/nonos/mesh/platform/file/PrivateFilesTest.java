package org.nonos.mesh.platform.file;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.util.List;
import org.junit.jupiter.api.Test;

class PrivateFilesTest {
    private static final List<AclEntry> INHERITED = List.of(AclEntry.newBuilder()
            .setType(AclEntryType.ALLOW)
            .setPrincipal(() -> "Everyone")
            .setPermissions(AclEntryPermission.READ_DATA)
            .build());

    @Test
    void onWindowsOnlyThisUserIsInTheAcl() throws IOException {
        try (FileSystem disk = Jimfs.newFileSystem(Configuration.windows().toBuilder()
                .setAttributeViews("basic", "acl")
                .setDefaultAttributeValue("acl:acl", INHERITED)
                .build())) {
            Path folder = PrivateFiles.createFolders(disk.getPath("a", "b"));
            DurableFiles.replace(folder.resolve("key"), new byte[1]);
            Path copied = Files.createFile(disk.getPath("copied"));
            assertThat(acl(copied)).isEqualTo(INHERITED);
            assertThat(PrivateFiles.check(copied)).isEmpty();

            for (Path path :
                    List.of(folder, folder.resolve("key"), copied, PrivateFiles.createTempFolder(folder, "t"))) {
                assertThat(acl(path))
                        .map(it -> it.principal().getName())
                        .singleElement()
                        .asString()
                        .endsWith(System.getProperty("user.name"));
            }
            assertThat(acl(folder).getFirst().flags())
                    .contains(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT);
        }
    }

    private static List<AclEntry> acl(Path path) throws IOException {
        return Files.getFileAttributeView(path, AclFileAttributeView.class).getAcl();
    }

    @Test
    void onMacOsTheModeDecides() throws IOException {
        try (FileSystem disk = Jimfs.newFileSystem(
                Configuration.osX().toBuilder().setAttributeViews("posix").build())) {
            Path key = PrivateFiles.createFolders(disk.getPath("a")).resolve("key");
            DurableFiles.create(key, new byte[1]);
            assertThat(List.of(UnixModes.of(key.getParent()), UnixModes.of(key)))
                    .containsExactly(0700, 0600);
            UnixModes.set(key, 0640);
            assertThat(PrivateFiles.check(key))
                    .contains("a/key can be used by others (rw-r-----); run: chmod 600 a/key");
        }
    }
}
