package org.nonos.mesh.platform.login;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.platform.file.UnixModes;
import org.nonos.mesh.platform.login.UserService.Installed;
import org.nonos.mesh.platform.process.Programs;

/** The service on Linux: a unit of the user's own systemd instance. */
public final class SystemdUserService implements UserService {

    private static final String UNIT = "sovereign-mesh.service";

    /** systemd ignores keys that begin with X-. The value is a URI, which needs no quoting. */
    private static final String DATA_KEY = "X-DataFolder=";

    private final Path folder;
    private final Path file;
    private final Programs programs;

    public SystemdUserService(Path home, Programs programs) {
        // Not XDG_CONFIG_HOME, in which shells and systemd may differ. Enabled by its path, the unit is found either
        // way.
        this.folder = home.resolve(".config/systemd/user");
        this.file = folder.resolve(UNIT);
        this.programs = programs;
    }

    @Override
    public Optional<Installed> find() throws IOException, InterruptedException {
        Programs.Result shown = systemctl("show", "--property=SubState,UnitFileState", UNIT);
        if (shown.status() != 0) {
            throw new ServiceFailure(
                    ServiceFailure.Kind.UNAVAILABLE,
                    "systemd does not run for this user ("
                            + shown.output().lines().findFirst().orElse("no answer")
                            + "); run this in a login session, without sudo or su, or start the node with mesh up; systemctl status sovereign-mesh shows the package's system service");
        }
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        List<String> properties = shown.output().lines().toList();
        return Optional.of(new Installed(
                dataFolder(), properties.contains("UnitFileState=enabled"), properties.contains("SubState=running")));
    }

    private Path dataFolder() throws IOException {
        String uri = Files.readAllLines(file).stream()
                .filter(line -> line.startsWith(DATA_KEY + "file:"))
                .map(line -> line.substring(DATA_KEY.length()))
                .findFirst()
                .orElse("");
        try {
            return Path.of(URI.create(uri));
        } catch (IllegalArgumentException e) {
            throw new ServiceFailure(
                    ServiceFailure.Kind.FOREIGN,
                    file + " was not written by mesh service; manage it with systemctl --user, or move it away");
        }
    }

    @Override
    public void install(Launch launch) throws IOException, InterruptedException {
        Files.createDirectories(folder);
        Files.writeString(file, unit(launch));
        change("enable", file.toString());
        resetFailures();
        change("restart", UNIT);
    }

    /** The shell runs the launcher, because systemd refuses a program whose path has quotes or backslashes. */
    private static String unit(Launch launch) {
        String arguments = quoted(launch.launcher().toString()) + " up " + quoted("--data=" + launch.data());
        String environment = quoted("JAVA_HOME=" + launch.javaHome());
        return """
                # "mesh service install" overwrites this file. To add to it: systemctl --user edit sovereign-mesh
                [Unit]
                Description=Sovereign Mesh node
                %s%s

                [Service]
                ExecStart=/bin/sh %s
                Environment=%s
                SyslogIdentifier=mesh
                Restart=on-failure
                RestartSec=5
                # The node outlives a capsule's process that the kernel kills for memory.
                OOMPolicy=continue
                # A restart repairs neither a missing launcher (2, 127) or JDK (69) nor a wrong setting (64, 78).
                RestartPreventExitStatus=2 64 69 78 127
                # On a full disk, the node then ends with status 75, and is started again.
                Environment=SOVEREIGN_MESH_SUPERVISED=true
                # Java's status after SIGTERM.
                SuccessExitStatus=143
                # A stop lets a running --exec end, because it may be migrating data.
                KillMode=mixed
                TimeoutStopSec=1h
                # Kept follows write files as the shell that installed this service would. The data folder is private anyway.
                UMask=%04o
                NoNewPrivileges=yes

                [Install]
                WantedBy=default.target
                """.formatted(
                        DATA_KEY, launch.data().toUri(), arguments.replace("$", "$$"), environment, UnixModes.umask());
    }

    /** One word, as in systemd.syntax(7). A dollar sign is special in command lines only. */
    private static String quoted(String word) {
        return word.codePoints()
                .mapToObj(c -> switch (c) {
                    case '"', '\\' -> "\\" + (char) c;
                    case '%' -> "%%";
                    default -> c < ' ' ? "\\x%02x".formatted(c) : Character.toString(c);
                })
                .collect(Collectors.joining("", "\"", "\""));
    }

    @Override
    public void remove() throws IOException, InterruptedException {
        change("stop", UNIT);
        resetFailures();
        change("disable", UNIT);
        Files.deleteIfExists(file);
        change("daemon-reload");
    }

    /** systemctl fails if the unit is not loaded, and then there is nothing to reset. */
    private void resetFailures() throws InterruptedException {
        systemctl("reset-failed", UNIT);
    }

    @Override
    public List<String> recentLog() throws InterruptedException {
        String start =
                systemctl("show", "--property=InvocationID", "--value", UNIT).output();
        try {
            Programs.Result log = programs.run(
                    List.of("journalctl", "--quiet", "--output=cat", "--lines=10", "_SYSTEMD_INVOCATION_ID=" + start));
            return log.status() == 0 ? log.output().lines().toList() : List.of();
        } catch (IOException e) {
            return List.of();
        }
    }

    @Override
    public String logCommand() {
        return "journalctl --user-unit sovereign-mesh";
    }

    private void change(String... arguments) throws InterruptedException {
        Programs.Result result = systemctl(arguments);
        if (result.status() != 0) {
            throw new ServiceFailure(
                    ServiceFailure.Kind.REFUSED,
                    "systemctl --user " + String.join(" ", arguments) + " failed: " + result.output());
        }
    }

    private Programs.Result systemctl(String... arguments) throws InterruptedException {
        try {
            return programs.run(Stream.concat(Stream.of("systemctl", "--user"), Stream.of(arguments))
                    .toList());
        } catch (IOException e) {
            throw new ServiceFailure(
                    ServiceFailure.Kind.UNAVAILABLE,
                    "mesh service needs systemd, and this system has no systemctl; add mesh up to the programs that"
                            + " it starts at login");
        }
    }

    @Override
    public Optional<String> logoutAdvice() {
        return Optional.of(
                "By default, systemd stops the node when you log out. To keep it running, as on a server, run: loginctl enable-linger");
    }
}
