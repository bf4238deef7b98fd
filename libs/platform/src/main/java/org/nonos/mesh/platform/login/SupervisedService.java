package org.nonos.mesh.platform.login;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.platform.login.UserService.Installed;
import org.nonos.mesh.platform.process.Programs;

/** A service for which the system only starts the {@link Supervisor}. */
abstract sealed class SupervisedService implements UserService permits LaunchAgent, WindowsRunEntry {
    final ServiceFolder folder;
    private final Programs programs;

    SupervisedService(Path folder, Programs programs) {
        this.folder = new ServiceFolder(folder);
        this.programs = programs;
    }

    abstract boolean startsAtLogin() throws IOException, InterruptedException;

    /** Has the command run now and at each login. */
    abstract void register(List<String> command) throws IOException, InterruptedException;

    /** Succeeds if nothing is registered. */
    abstract void unregister() throws IOException, InterruptedException;

    @Override
    public Optional<Installed> find() throws IOException, InterruptedException {
        Optional<Launch> launch = folder.launch();
        return launch.isEmpty()
                ? Optional.empty()
                : Optional.of(new Installed(launch.get().data(), startsAtLogin(), folder.nodeRuns()));
    }

    @Override
    public boolean isRunning() throws IOException {
        return folder.nodeRuns();
    }

    @Override
    public void install(Launch launch) throws IOException, InterruptedException {
        folder.stop();
        folder.write(launch);
        register(folder.command(launch));
        folder.awaitStart();
    }

    @Override
    public void remove() throws IOException, InterruptedException {
        folder.stop();
        unregister();
        folder.delete();
    }

    @Override
    public List<String> recentLog() {
        return folder.log().recent();
    }

    Programs.Result run(String... command) throws InterruptedException {
        try {
            return programs.run(List.of(command));
        } catch (IOException e) {
            throw new ServiceFailure(
                    ServiceFailure.Kind.UNAVAILABLE,
                    "mesh service cannot run " + command[0] + "; start the node with mesh up");
        }
    }

    /** Returns its output. */
    String require(String... command) throws InterruptedException {
        Programs.Result result = run(command);
        if (result.status() != 0) {
            throw new ServiceFailure(
                    ServiceFailure.Kind.REFUSED, String.join(" ", command) + " failed: " + result.output());
        }
        return result.output();
    }
}
