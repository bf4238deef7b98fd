package org.nonos.mesh.ctl.run;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.platform.file.PrivateFiles;

/** A node's data folder, made for its owner alone. */
public final class NodeFolder {

    /** The default of --data. The node itself reads the second variable. */
    public static final String USUAL = "${env:MESH_DATA_DIR:-${env:MESH_DATADIR:-${sys:user.home}/.nonos-mesh}}";

    private NodeFolder() {}

    /** {@link #USUAL}, for a command without --data. */
    public static Path usual() {
        Map<String, String> environment = System.getenv();
        String inHome = System.getProperty("user.home") + "/.nonos-mesh";
        return Path.of(environment.getOrDefault("MESH_DATA_DIR", environment.getOrDefault("MESH_DATADIR", inHome)));
    }

    /** @throws CtlFailure with status 78 and a sentence when there can be no such folder */
    public static void make(Path data) {
        if ((data + "/").startsWith("?/")) {
            // What Java calls the home folder of a user who has none.
            throw new CtlFailure(ExitCode.CONFIG, "this user has no home folder; name a data folder with --data");
        }
        try {
            PrivateFiles.createFolders(data);
        } catch (IOException e) {
            throw new CtlFailure(
                    ExitCode.CONFIG,
                    "cannot create the data folder " + data + ": " + inItsWay(data, e) + "; name another with --data");
        }
    }

    private static String inItsWay(Path data, IOException e) {
        Path there = data.toAbsolutePath();
        while (there != null && !Files.exists(there)) {
            there = there.getParent();
        }
        if (there != null && !Files.isDirectory(there)) {
            return there + " is a file";
        }
        // The sentence has named the folder already.
        return switch (e) {
            case AccessDeniedException denied -> "this user may not create a folder in " + there;
            case FileSystemException failed when failed.getReason() != null -> failed.getReason() + " in " + there;
            default -> "no folder can be created in " + there;
        };
    }

    /** What is wrong with which file, as people say it. */
    public static String reason(IOException e) {
        return switch (e) {
            case FileAlreadyExistsException there -> there.getFile() + " is there already";
            case AccessDeniedException denied -> "this user may not write " + denied.getFile();
            case FileSystemException failed
            when failed.getReason() != null -> failed.getFile() + ": " + failed.getReason();
            default -> String.valueOf(e.getMessage());
        };
    }
}
