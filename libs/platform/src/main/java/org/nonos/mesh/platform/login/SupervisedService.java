package org.nonos.mesh.platform.login;

import java.io.IOException;
import java.nio.file.Files;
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

    /** Starts the supervisor now and at each login. */
    abstract void register(Launch launch) throws IOException, InterruptedException;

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
    public Optional<Path> missingJava() throws IOException {
        return folder.launch().map(Launch::javaHome).filter(it -> !Files.isDirectory(it.resolve("bin")));
    }

    @Override
    public boolean isRunning() throws IOException {
        return folder.nodeRuns();
    }

    @Override
    public void install(Launch launch) throws IOException, InterruptedException {
        folder.stop();
        folder.write(launch);
        register(launch);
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
