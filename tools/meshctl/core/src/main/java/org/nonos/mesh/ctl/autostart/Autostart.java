package org.nonos.mesh.ctl.autostart;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.FolderLock;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.client.ProgressTimeout;
import org.nonos.mesh.ctl.run.NodeFolder;
import org.nonos.mesh.platform.login.Launch;
import org.nonos.mesh.platform.login.ServiceFailure;
import org.nonos.mesh.platform.login.UserService;
import org.nonos.mesh.platform.login.UserService.Installed;

/** What {@code mesh service} does, on any operating system. */
public final class Autostart {

    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);

    private final UserService service;
    private final PrintStream out;
    private final Predicate<Path> ready;
    private final Duration timeout;

    public Autostart(UserService service, PrintStream out) {
        this(service, out, Autostart::isReady, START_TIMEOUT);
    }

    Autostart(UserService service, PrintStream out, Predicate<Path> ready, Duration timeout) {
        this.service = service;
        this.out = out;
        this.ready = ready;
        this.timeout = timeout;
    }

    /** Returns once the node is ready. A first installation that fails is undone, so that it does not fail at each login. */
    public void install(Launch launch) throws IOException, InterruptedException {
        Optional<Installed> earlier = service.find();
        refuseConflicts(launch.data(), earlier);
        NodeFolder.make(launch.data());
        try {
            service.install(launch);
            awaitReady(launch.data());
        } catch (CtlFailure | ServiceFailure e) {
            String outcome = earlier.isPresent() ? "the service stays installed" : undo();
            throw new CtlFailure(ExitCode.of(e), e.getMessage() + "\n" + outcome);
        }
        out.println("the node runs, and starts whenever you log in; to undo this, run mesh service remove");
        service.logoutAdvice().ifPresent(out::println);
        service.permissionAdvice().forEach(out::println);
    }

    private String undo() throws IOException, InterruptedException {
        try {
            service.remove();
            return "the service was not installed";
        } catch (ServiceFailure e) {
            return "the service could not be removed again: " + e.getMessage();
        }
    }

    private static void refuseConflicts(Path data, Optional<Installed> earlier) {
        if (earlier.isPresent() && !earlier.get().data().equals(data)) {
            throw new CtlFailure(
                    ExitCode.CONFIG,
                    "the service is installed for the data folder "
                            + earlier.get().data()
                            + "; give that folder with --data, or run mesh service remove first");
        }
        if (earlier.filter(Installed::running).isEmpty() && FolderLock.of(data) == FolderLock.HELD) {
            String process =
                    FolderLock.holder(data).map(pid -> " (process " + pid + ")").orElse("");
            throw new CtlFailure(
                    ExitCode.CONFIG,
                    "a node already runs in " + data + process + "; stop it, and run this command again");
        }
    }

    private void awaitReady(Path data) throws IOException, InterruptedException {
        Polling polling = new Polling();
        ProgressTimeout progress = ProgressTimeout.ofNode(timeout, data);
        do {
            if (!service.isRunning()) {
                throw startFailure("the node ended before it was ready");
            }
            if (ready.test(data)) {
                return;
            }
            polling.pause();
        } while (!progress.isOver());
        throw startFailure("the node was not ready within " + timeout.toSeconds() + " s");
    }

    private CtlFailure startFailure(String what) throws InterruptedException {
        List<String> log = service.recentLog();
        return new CtlFailure(
                ExitCode.FAILED,
                what + (log.isEmpty() ? "; run mesh up to see why" : ":\n  " + String.join("\n  ", log)));
    }

    public void remove() throws IOException, InterruptedException {
        Optional<Installed> installed = service.find();
        if (installed.isEmpty()) {
            out.println("no service is installed");
            return;
        }
        service.remove();
        out.println("the service is stopped and removed; your data stays in "
                + installed.get().data());
    }

    /** Returns the exit status: 0 only if the service's node is ready. */
    public int status() throws IOException, InterruptedException {
        Optional<Installed> found = service.find();
        if (found.isEmpty()) {
            out.println("no service is installed; run mesh service install to start the node at each login");
            return ExitCode.NOT_FOUND;
        }
        Installed installed = found.get();
        boolean answers = ready.test(installed.data());
        out.println("service  "
                + (installed.startsAtLogin() ? "starts at login" : "disabled; mesh service install enables it"));
        out.println("node     " + nodeState(installed.running(), answers));
        out.println("data     " + installed.data());
        out.println("log      " + service.logCommand());
        service.missingJava()
                .ifPresent(java -> out.println("java     " + java
                        + " no longer exists. The service looks for another Java 25 in the usual folders;"
                        + " run mesh service install to use the one that runs this command."));
        return installed.running() && answers ? ExitCode.OK : ExitCode.UNREACHABLE;
    }

    private static String nodeState(boolean running, boolean answers) {
        if (running) {
            return answers ? "ready" : "started, but not ready";
        }
        return answers ? "runs outside the service" : "stopped; mesh service install starts it";
    }

    /** Probing the folder's lock instead could take it from a node that is just starting. */
    private static boolean isReady(Path data) {
        try (NodeClient client = NodeClient.ofDataFolder(data, "")) {

            // Another node may listen at the address of an earlier run; it refuses this folder's token.
            client.send(NodeApi.status());
            // Second, since a JVM's first request can outlast the probe's timeout on a slow machine.
            return client.ready();
        } catch (CtlFailure e) {
            return false;
        }
    }
}
