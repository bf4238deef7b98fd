package org.nonos.mesh.ctl.autostart;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * This user's one node service, as an operating system keeps it. Where the service manager is missing or refuses, a method
 * throws a {@code CtlFailure} that says what to do.
 */
public interface UserService {

    /**
     * @param data the data folder that it was installed for
     * @param running false also while it waits to be restarted after a failure
     */
    record Installed(Path data, boolean startsAtLogin, boolean running) {}

    static UserService ofThisSystem() {
        return new SystemdUserService(Path.of(System.getProperty("user.home")), Programs::execute);
    }

    Optional<Installed> find() throws IOException, InterruptedException;

    /** Registers the service and starts or restarts its process, without waiting for the node. */
    void install(Launch launch) throws IOException, InterruptedException;

    /** Returns once the process has ended and the service is unregistered. */
    void remove() throws IOException, InterruptedException;

    /** The last lines that the latest start printed; empty if this user cannot read them. */
    List<String> recentLog() throws InterruptedException;

    /** The command that shows the whole log. */
    String logCommand();
}
