package org.nonos.mesh.platform.file;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An access control list that names only the user of this process. What is created in a folder inherits it. */
record OwnerAcl(List<AclEntry> value) implements FileAttribute<List<AclEntry>> {

    /** Looking up a domain's user may ask its server. */
    private static volatile @Nullable UserPrincipal systemUser;

    static OwnerAcl of(Path path, boolean folder) throws IOException {
        return new OwnerAcl(List.of(AclEntry.newBuilder()
                .setType(AclEntryType.ALLOW)
                .setPrincipal(user(path.getFileSystem()))
                .setPermissions(AclEntryPermission.values())
                .setFlags(folder ? Set.of(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT) : Set.of())
                .build()));
    }

    /** Not the file's owner, which after an elevated command is the group of administrators. */
    private static UserPrincipal user(FileSystem files) throws IOException {
        boolean system = files.equals(FileSystems.getDefault());
        UserPrincipal user = system ? systemUser : null;
        if (user == null) {
            user = files.getUserPrincipalLookupService()
                    .lookupPrincipalByName(
                            ProcessHandle.current().info().user().orElse(System.getProperty("user.name")));
        }
        if (system) {
            systemUser = user;
        }
        return user;
    }

    @Override
    public String name() {
        return "acl:acl";
    }

    /** Replaces the whole list, inherited entries too. FAT has none. */
    static void apply(Path path) throws IOException {
        AclFileAttributeView view = Files.getFileAttributeView(path, AclFileAttributeView.class);
        List<AclEntry> wanted = of(path, Files.isDirectory(path)).value();
        try {
            if (view != null && !view.getAcl().equals(wanted)) {
                view.setAcl(wanted);
            }
        } catch (FileSystemException e) {
            if (Files.getFileStore(path).supportsFileAttributeView(AclFileAttributeView.class)) {
                throw e;
            }
        }
    }
}
