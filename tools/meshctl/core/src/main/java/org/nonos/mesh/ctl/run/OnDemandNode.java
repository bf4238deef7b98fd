package org.nonos.mesh.ctl.run;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.overlay.OverlayApi;
import org.nonos.mesh.admin.overlay.OverlayJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.platform.file.FileLocks;
import org.nonos.mesh.protocol.realm.RealmKeys;

/**
 * Keeps the user's own node running for one command, and starts it if necessary. Commands share a node that was started so, by locks
 * on single bytes of one file; it stops when the last of them ends in any way.
 */
public final class OnDemandNode implements AutoCloseable {

    /** Shared by commands. The node stops once it can lock it. */
    private static final int IN_USE = 0;

    /** Held by a node that a command has started. */
    private static final int ON_DEMAND = 1;

    private static final int STARTING = 2;

    /** Like {@link #IN_USE}, but the node never takes it, so it tells a command whether it was the last. */
    private static final int COMMANDS = 3;

    private static final int LINK_PORT = 40_511;
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration BEACON_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration OVERLAY_TIMEOUT = Duration.ofMinutes(2);

    private final OwnNode own;
    private final List<FileLock> held = new ArrayList<>();
    private @Nullable FileChannel locks;
    private boolean onDemand;
    private @Nullable FutureTask<Boolean> started;

    private OnDemandNode(OwnNode own) {
        this.own = own;
    }

    /** Stands for a node that a service manager keeps running. It starts nothing and takes no lock, so one process may have several. */
    public static OnDemandNode supervised(OwnNode own) {
        return new OnDemandNode(own);
    }

    /** Returns once the node answers. */
    public static OnDemandNode open(OwnNode own) throws IOException, InterruptedException {
        OnDemandNode node = begin(own, NodeUse.TRANSFER);
        try {
            node.awaitReady();
            return node;
        } catch (IOException | InterruptedException | CtlFailure e) {
            node.close();
            throw e;
        }
    }

    /**
     * Returns while the node is still starting, so that the caller can do other work before {@link #awaitReady}.
     */
    public static OnDemandNode begin(OwnNode own, NodeUse use) throws IOException {
        OnDemandNode node = new OnDemandNode(own);
        Path file = own.data().resolve(FolderSettings.COMMANDS_LOCK);
        try {
            if (isNeeded(own) || (!own.remote() && Files.isWritable(file))) {
                node.join(file, use);
            }
            return node;
        } catch (IOException | CtlFailure e) {
            node.close();
            throw e;
        }
    }

    /** A folder with a token alone is no node's: the token was copied there, as from a container. */
    private static boolean isNeeded(OwnNode own) {
        return (!own.exists() || Files.exists(own.data().resolve("gateway/identity.key"))) && own.isStopped();
    }

    private void join(Path file, NodeUse use) throws IOException {
        NodeFolder.make(own.data());
        if (isNeeded(own)) {
            requireOwner(own.data());
            FolderSettings.of(own.data()).rememberStartByHand();
        }
        FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        locks = channel;
        held.add(FileLocks.lockByte(channel, IN_USE, true));
        held.add(FileLocks.lockByte(channel, COMMANDS, true));
        FileLock starting = FileLocks.lockByte(channel, STARTING, false);
        if (isNeeded(own)) {
            NodeProcess process = NodeProcess.startOnDemand(
                    own.data(), arguments(FolderSettings.of(own.data()), use == NodeUse.SERVING), file, use);
            // Another thread releases the lock, since the caller may read the output of a waiting command.
            FutureTask<Boolean> task = new FutureTask<>(() -> {
                try (starting) {
                    process.requireReady("the node of " + own.data());
                    return isHeld(channel, ON_DEMAND);
                }
            });
            started = task;
            Thread.ofPlatform().daemon().name("mesh-node-start").start(task);
        } else {
            try (starting) {
                onDemand = isHeld(channel, ON_DEMAND);
            }
        }
    }

    /** Returns whether this command has started the node, and has not waited for it yet. */
    public boolean isStarting() {
        return started != null;
    }

    /** Returns once the node answers. */
    public void awaitReady() throws IOException, InterruptedException {
        FutureTask<Boolean> task = started;
        started = null;
        try {
            if (task != null) {
                onDemand = task.get();
            }
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case RuntimeException failure -> throw failure;
                case IOException failure -> throw failure;
                case null, default -> throw new IllegalStateException(e);
            }
        }
    }

    /** Returns a client once the node answers. */
    public NodeClient connect() throws IOException, InterruptedException {
        awaitReady();
        return own.connector().get();
    }

    /** Under sudo, the node would leave files that its real owner cannot open. */
    private static void requireOwner(Path data) throws IOException {
        String owner = Files.getOwner(data).getName();
        String user = System.getProperty("user.name");
        if (user.equals("root") && !owner.equals(user)) {
            throw new CtlFailure(
                    ExitCode.UNREACHABLE,
                    "the node of " + data + " does not run; start it, or run this as its user " + owner);
        }
    }

    /** Its usual ones, but with free ports where none are set: another node may run on this machine. */
    static List<String> arguments(FolderSettings usual, boolean dialled) {
        Map<String, String> defaults =
                new TreeMap<>(Map.of("mesh.gateway.admin-port", "0", "mesh.gateway.socks-port", "0"));
        if (!dialled) {
            defaults.put("mesh.gateway.port-mapping", "false");
        }
        if (!FreePorts.isFree(LINK_PORT)) {
            defaults.put("mesh.gateway.link-port", "0");
        }
        usual.lastRealm().ifPresent(realm -> defaults.put("mesh.realm", '"' + realm.name() + '"'));
        List<String> arguments = new ArrayList<>(usual.arguments());
        defaults.forEach((key, value) -> {
            if (!usual.isGiven(key)) {
                arguments.add("--" + key + "=" + value);
            }
        });
        if (usual.pathOf(RealmKeys.SETTING, System.getenv()).isEmpty()) {
            usual.lastKeyFile().ifPresent(file -> arguments.add("--" + RealmKeys.SETTING + "=" + file));
        }
        return arguments;
    }

    /** Whether the node ends with the commands that use it, and so finishes nothing later. */
    public boolean isOnDemand() {
        return onDemand;
    }

    /** Gives a node that has just started the time to find its mesh. */
    public void awaitPeers() {
        if (onDemand) {
            try (NodeClient client = own.connector().get()) {
                for (Polling polling = new Polling();
                        client.send(NodeApi.status()).links() == 0; ) {
                    OverlayJson overlay = client.send(OverlayApi.show());
                    boolean publishing = !overlay.network().isEmpty()
                            && overlay.trouble().isEmpty()
                            && overlay.reachableSinceMillis() == 0;
                    if (!polling.pauseWithin(publishing ? OVERLAY_TIMEOUT : BEACON_TIMEOUT)) {
                        return;
                    }
                }
            }
        }
    }

    private static boolean isHeld(FileChannel channel, int position) throws IOException {
        try (FileLock lock = FileLocks.tryLockByte(channel, position, position == ON_DEMAND)) {
            return lock == null;
        }
    }

    /** The last command waits until the node has ended. */
    @Override
    public void close() throws IOException {
        try (FileChannel channel = locks) {
            // A node that is still starting may not hold its lock yet, and would outlive this command.
            for (Polling polling = new Polling(); started != null && !started.isDone(); ) {
                polling.pause();
            }
            for (FileLock lock : held) {
                lock.release();
            }
            Polling polling = new Polling();
            while (channel != null && isHeld(channel, ON_DEMAND) && !isHeld(channel, COMMANDS)) {
                if (!polling.pauseWithin(STOP_TIMEOUT)) {
                    return;
                }
            }
        }
    }
}
