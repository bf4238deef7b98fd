package org.nonos.mesh.platform.process;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.platform.OperatingSystem;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.platform.file.PrivateFiles;

/**
 * Chooses where native libraries are unpacked, and removes what ended processes have left there. Hardened servers mount the
 * temporary folder with {@code noexec}, and Windows cannot delete a library that is loaded.
 */
public final class LibraryFolder {
    private static final String PROPERTY = "mesh.native-dir";
    private static final String PREFIX = "mesh-libraries-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "(\\d{1,18})-\\d+");
    private static final List<String> PROPERTIES = List.of("io.netty.native.workdir", "org.sqlite.tmpdir", PROPERTY);

    private LibraryFolder() {}

    /** Returns the folder into which this process unpacks libraries. */
    public static Path current() {
        return Path.of(System.getProperty(PROPERTY, System.getProperty("java.io.tmpdir")));
    }

    /**
     * Points all libraries to the first folder that allows execution, unless the operator has named one.
     *
     * @param fallbacks they are tried after the temporary folder, and before the user's runtime and home folders
     */
    static void choose(List<Path> fallbacks) {
        Properties properties = System.getProperties();
        Path chosen = current();
        if (OperatingSystem.isWindows()) {
            try {
                chosen = createPrivate();
            } catch (IOException e) {
                // A library that cannot be unpacked reports that itself.
            }
        } else if (!properties.containsKey(PROPERTY)) {
            if (allowsExecution(chosen)) {
                return;
            }
            List<Path> others = new ArrayList<>(fallbacks);
            Optional.ofNullable(System.getenv("XDG_RUNTIME_DIR")).map(Path::of).ifPresent(others::add);
            others.add(Path.of(System.getProperty("user.home")));
            chosen = others.stream()
                    .filter(Path::isAbsolute)
                    .filter(LibraryFolder::allowsExecution)
                    .findFirst()
                    .orElse(chosen);
        }
        for (String key : PROPERTIES) {
            properties.putIfAbsent(key, chosen.toString());
        }
    }

    /** Returns whether this user can create a file there and execute it. No file counts as executable under {@code noexec}. */
    public static boolean allowsExecution(Path folder) {
        if (OperatingSystem.isWindows()) {
            return Files.isWritable(folder);
        }
        Path probe = folder.resolve(ownPrefix() + Long.toUnsignedString(System.nanoTime()));
        try {
            Files.createFile(probe, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            boolean executable = Files.isExecutable(probe);
            Files.deleteIfExists(probe);
            return executable;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns whether a process may delete a library that it has loaded. If not, a later process removes {@link #current}. */
    public static boolean canDeleteLoaded() {
        return !OperatingSystem.isWindows();
    }

    /** Creates a private folder within {@link #current}. If this process does not delete it, a later one does. */
    public static Path createPrivate() throws IOException {
        return createPrivate(current());
    }

    static Path createPrivate(Path parent) throws IOException {
        Path own = PrivateFiles.createTempFolder(parent, ownPrefix());
        try (DirectoryStream<Path> others = Files.newDirectoryStream(parent, PREFIX + "*")) {
            others.forEach(other -> removeIfAbandoned(other, own));
        } catch (IOException e) {
            // Some systems let users write to the temporary folder, but not list it.
        }
        return own;
    }

    private static String ownPrefix() {
        return PREFIX + ProcessHandle.current().pid() + "-";
    }

    private static void removeIfAbandoned(Path folder, Path own) {
        Matcher name = NAME.matcher(String.valueOf(folder.getFileName()));
        if (!name.matches() || ProcessHandle.of(Long.parseLong(name.group(1))).isPresent()) {
            return;
        }
        try {
            if (Files.getOwner(folder, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(own))) {
                FileTrees.delete(folder);
            }
        } catch (IOException e) {
            // It is another user's, or another process is removing it.
        }
    }
}
