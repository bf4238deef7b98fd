package org.nonos.mesh.ctl.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.LongConsumer;
import org.nonos.mesh.ctl.ExitCode;
import org.nonos.mesh.ctl.client.CtlFailure;

/** A folder as one capsule: an {@link Archive}, known by the ending of the capsule's name. */
public final class FolderCapsule {
    public static final String ENDING = ".folder.zip";

    private FolderCapsule() {}

    /** Into a temporary file, which goes with this process. */
    public static Path pack(Path folder, LongConsumer progress) throws IOException {
        SortedMap<String, Path> contents = Archive.contents(folder);
        if (contents.keySet().removeIf(name -> List.of(name.split("/")).contains(".git"))) {
            System.err.println("leaving out .git");
        }
        Path packed = Files.createTempFile("mesh-folder-", ".zip");
        packed.toFile().deleteOnExit();
        try (Archive archive = new Archive(packed, progress)) {
            for (Map.Entry<String, Path> each : contents.entrySet()) {
                refuseOdd(each.getKey(), each.getValue());
                archive.add(each.getKey(), each.getValue());
            }
        }
        return packed;
    }

    private static void refuseOdd(String name, Path path) {
        if (Files.isSymbolicLink(path) || !(Files.isRegularFile(path) || Files.isDirectory(path))) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    path + " is a link or a device; put a copy in its place, or publish a tar of the folder");
        }
        if (name.contains("\\") || name.contains("\ufffd")) {
            throw new CtlFailure(
                    ExitCode.FAILED, path + " has a backslash in its name, or is not named in UTF-8; rename it");
        }
    }
}
