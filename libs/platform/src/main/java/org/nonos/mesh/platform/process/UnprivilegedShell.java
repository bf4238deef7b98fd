package org.nonos.mesh.platform.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.platform.OperatingSystem;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.platform.file.LentFolder;
import org.nonos.mesh.platform.file.UnixOwner;

/** Lets root run a command line as the user nobody, who gets the working folder and an empty home folder until this is closed. */
public final class UnprivilegedShell implements AutoCloseable {
    private static final Path SETPRIV = Path.of("/usr/bin/setpriv");

    private final UnixOwner nobody;
    private final int folderGroup;
    private final Path home;
    private final LentFolder lentHome;
    private final LentFolder lentFolder;

    /** @param passages see {@link LentFolder#of} */
    public UnprivilegedShell(Path folder, List<Path> passages) throws IOException {
        int id = OperatingSystem.current() == OperatingSystem.MACOS ? -2 : 65_534;
        this.nobody = new UnixOwner(id, id);
        this.folderGroup = UnixOwner.of(folder).map(UnixOwner::gid).orElse(0);
        this.home = Files.createTempDirectory(Path.of("/tmp"), "mesh-home-");
        try {
            this.lentHome = LentFolder.of(home, List.of(), nobody);
            this.lentFolder = LentFolder.of(folder, passages, nobody);
        } catch (IOException e) {
            FileTrees.delete(home);
            throw e;
        }
    }

    /** Returns whether this process runs as root. */
    public static boolean isNeeded() {
        return UnixOwner.ofThisProcess().map(UnixOwner::uid).equals(Optional.of(0));
    }

    /** Returns a process without root's terminal. It keeps the folder's group, through which the operator lets programs read there. */
    public ProcessBuilder command(String line) {
        List<String> command = Files.isExecutable(SETPRIV)
                ? List.of(
                        SETPRIV.toString(),
                        "--reuid=" + nobody.uid(),
                        "--regid=" + nobody.gid(),
                        folderGroup == 0 ? "--clear-groups" : "--groups=" + folderGroup,
                        "--no-new-privs",
                        "/bin/sh",
                        "-c",
                        line)
                : List.of("su", "-m", "nobody", "-c", line);
        ProcessBuilder builder = new ProcessBuilder(Processes.detached(command));
        builder.environment().keySet().removeIf(name -> name.matches("XDG_.*|SUDO_.*|SSH_.*|TMPDIR|MESH_TOKEN"));
        builder.environment().put("HOME", home.toString());
        builder.environment().put("SHELL", "/bin/sh");
        builder.environment().put("USER", "nobody");
        builder.environment().put("LOGNAME", "nobody");
        return builder;
    }

    @Override
    public synchronized void close() throws IOException {
        try (lentHome) {
            lentFolder.close();
        }
        if (Files.exists(home)) {
            FileTrees.delete(home);
        }
    }
}
