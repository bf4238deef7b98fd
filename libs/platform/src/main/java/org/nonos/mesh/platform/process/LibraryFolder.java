package org.nonos.mesh.platform.process;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.platform.file.PrivateFiles;

/** Windows cannot delete a loaded library. So each process unpacks its own into one folder, which a later process removes. */
final class LibraryFolder {
    private static final String PREFIX = "mesh-libraries-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "(\\d{1,18})-\\d+");
    private static final List<String> PROPERTIES =
            List.of("io.netty.native.workdir", "org.sqlite.tmpdir", "mesh.native-dir");

    private LibraryFolder() {}

    static void use(Path temporary, Properties properties) {
        try (DirectoryStream<Path> others = Files.newDirectoryStream(temporary, PREFIX + "*")) {
            Path own = PrivateFiles.createTempFolder(
                    temporary, PREFIX + ProcessHandle.current().pid() + "-");
            PROPERTIES.forEach(key -> properties.putIfAbsent(key, own.toString()));
            others.forEach(other -> removeIfAbandoned(other, own));
        } catch (IOException e) {
            // A library that cannot be unpacked says so itself.
        }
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
