package org.nonos.mesh.platform.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.platform.OperatingSystem;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.platform.file.LentFolder;
import org.nonos.mesh.platform.file.UnixModes;
import org.nonos.mesh.platform.file.UnixOwner;

/** Lets root run a command line as the user nobody, who gets the working folder and an empty home folder until this is closed. */
public final class UnprivilegedShell implements AutoCloseable {
    private static final Path SETPRIV = Path.of("/usr/bin/setpriv");

    /**
     * In a mount namespace, this covers the folder $1 with an empty one, and shows only the working folder at its usual path $2 below
     * that. It then runs the other arguments.
     */
    private static final String UNCOVER = """
            if /bin/mount -n -t tmpfs -o mode=755 tmpfs "$1"; then
              (umask 022 && /bin/mkdir -p "$2") && /bin/mount -n --no-canonicalize --bind . "$2" && cd "$2" || exit
            fi
            shift 2
            exec "$@"
            """;

    /** This runs the script $0 in a mount namespace. Root may have none in a container, and the script is then left out. */
    private static final String IN_NAMESPACE = """
            /usr/bin/unshare --mount /bin/true 2>/dev/null && exec /usr/bin/unshare --mount /bin/sh -c "$0" sh "$@"
            shift 2
            exec "$@"
            """;

    private final Path folder;
    private final UnixOwner nobody;
    private final int folderGroup;
    private final Path home;
    private final LentFolder lentHome;
    private final LentFolder lentFolder;

    /** @param passages see {@link LentFolder#of} */
    public UnprivilegedShell(Path folder, List<Path> passages) throws IOException {
        int id = OperatingSystem.current() == OperatingSystem.MACOS ? -2 : 65_534;
        this.folder = folder.toRealPath();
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
    public ProcessBuilder command(String line) throws IOException {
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
        ProcessBuilder builder = new ProcessBuilder(Processes.detached(withPathToFolder(command)));
        builder.environment().keySet().removeIf(name -> name.matches("XDG_.*|SUDO_.*|SSH_.*|TMPDIR|MESH_TOKEN"));
        builder.environment().put("HOME", home.toString());
        builder.environment().put("SHELL", "/bin/sh");
        builder.environment().put("USER", "nobody");
        builder.environment().put("LOGNAME", "nobody");
        return builder;
    }

    /** Many programs open their own files by absolute paths, which the user nobody could not follow through a folder such as /root. */
    private List<String> withPathToFolder(List<String> command) throws IOException {
        List<String> wrapper = List.of();
        for (Path above = folder.getParent(); above != null; above = above.getParent()) {
            if (OperatingSystem.current() == OperatingSystem.LINUX && !isPassable(above)) {
                wrapper = List.of("/bin/sh", "-c", IN_NAMESPACE, UNCOVER, above.toString(), folder.toString());
            }
        }
        return Stream.concat(wrapper.stream(), command.stream()).toList();
    }

    private boolean isPassable(Path path) throws IOException {
        int group = UnixOwner.of(path).map(UnixOwner::gid).orElse(0);
        boolean isMember = group != 0 && (group == folderGroup || group == nobody.gid());
        return (UnixModes.of(path) & (isMember ? 0010 : 0001)) != 0;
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
