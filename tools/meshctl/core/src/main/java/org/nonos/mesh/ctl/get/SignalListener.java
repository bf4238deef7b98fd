package org.nonos.mesh.ctl.get;

import java.util.function.Supplier;
import org.nonos.mesh.admin.follow.SignalApi;
import org.nonos.mesh.admin.follow.SignalJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;

/** Tells a command when its node hears that a followed label may have moved. It talks only to that node, and outlasts its restarts. */
public final class SignalListener implements AutoCloseable {

    private static final long RETRY_MILLIS = 5_000;

    /** A node of release 0.4.0 does not know the call, but it may be upgraded while the command runs. */
    private static final long UNSUPPORTED_RETRY_MILLIS = 60_000;

    private final Thread thread;
    private volatile boolean closed;
    private long cursor;

    private SignalListener(Supplier<NodeClient> clients, String target, Runnable onSignal) {
        this.thread = Thread.ofVirtual().name("mesh-signals").unstarted(() -> run(clients, target, onSignal));
    }

    /**
     * @param clients returns a new client of the node, which the listener closes
     * @param onSignal runs on the listener's thread
     */
    public static SignalListener start(Supplier<NodeClient> clients, String target, Runnable onSignal) {
        SignalListener listener = new SignalListener(clients, target, onSignal);
        listener.thread.start();
        return listener;
    }

    private void run(Supplier<NodeClient> clients, String target, Runnable onSignal) {
        while (!closed) {
            try (NodeClient client = clients.get()) {
                listen(client, target, onSignal);
            } catch (CtlFailure e) {
                // The command's own lookups report a node that is away.
                pause(e.exitCode() == ExitCode.NOT_FOUND ? UNSUPPORTED_RETRY_MILLIS : RETRY_MILLIS);
            }
        }
    }

    private void listen(NodeClient client, String target, Runnable onSignal) {
        while (!closed) {
            SignalJson answer = client.send(SignalApi.await(target, cursor));
            cursor = answer.cursor();
            if (answer.moved() && !closed) {
                onSignal.run();
            }
        }
    }

    private void pause(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException _) {
            closed = true;
        }
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}
