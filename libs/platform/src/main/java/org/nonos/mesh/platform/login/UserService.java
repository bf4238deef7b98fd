package org.nonos.mesh.platform.login;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.platform.OperatingSystem;
import org.nonos.mesh.platform.process.Programs;

/**
 * This user's one node service, as an operating system keeps it. Where the service manager is missing or refuses, a method
 * throws a {@link ServiceFailure} that says what to do.
 */
public interface UserService {

    /**
     * @param data the data folder that it was installed for
     * @param running false also while it waits to be restarted after a failure
     */
    record Installed(Path data, boolean startsAtLogin, boolean running) {}

    static UserService ofThisSystem() {
        Path home = Path.of(System.getProperty("user.home"));
        return switch (OperatingSystem.current()) {
            case WINDOWS -> new WindowsRunEntry(home.resolve("AppData/Local/mesh-service"), Programs::execute);
            case MACOS -> new LaunchAgent(home, Programs::execute);
            case LINUX, OTHER -> new SystemdUserService(home, Programs::execute);
        };
    }

    Optional<Installed> find() throws IOException, InterruptedException;

    default boolean isRunning() throws IOException, InterruptedException {
        return find().filter(Installed::running).isPresent();
    }

    /** Returns the Java with which the service was installed, if an update has removed it since. */
    default Optional<Path> missingJava() throws IOException {
        return Optional.empty();
    }

    /** Returns sentences on what the user must allow the service to do on this system. */
    default List<String> permissionAdvice() {
        return List.of();
    }

    /** Registers the service and starts or restarts its process, without waiting for the node. */
    void install(Launch launch) throws IOException, InterruptedException;

    /** Returns once the process has ended and the service is unregistered. */
    void remove() throws IOException, InterruptedException;

    /** The last lines that the latest start printed; empty if this user cannot read them. */
    List<String> recentLog() throws InterruptedException;

    /** The command that shows the whole log. */
    String logCommand();

    /** Returns advice on keeping the node running after the user logs out, on systems that allow it. */
    default Optional<String> logoutAdvice() {
        return Optional.empty();
    }
}
