package org.nonos.mesh.ctl;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.FetchOptions;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.command.capsule.CapsuleFetch;
import org.nonos.mesh.ctl.command.network.JoinOutcome;
import org.nonos.mesh.ctl.demo.DemoProgram;
import org.nonos.mesh.ctl.run.NodeTraining;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.install.ScratchFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** For {@code mesh build} alone: records the node's ahead-of-time cache, and shows this program its own usual work. */
@Command(name = "train", hidden = true, description = "Records the ahead-of-time cache of an unpacked node.")
final class TrainCommand implements Callable<Integer> {

    /** Enough cells for the JVM to compile the methods that move them. */
    private static final int CAPSULE_BYTES = 32 << 20;

    /** The same for a REST call and the call between layers that it leads to. */
    private static final int LOOKS = 800;

    private static final int SHARED_BYTES = 16 << 20;
    private static final int RELEASE_BYTES = 1 << 20;
    private static final int SMALL_FILES = 100;
    private static final int WAIT_SECONDS = 60;

    @Parameters(paramLabel = "JAR", description = "The node's packaged jar; the unpacked one is in app beside it.")
    Path jar = Path.of(".");

    @Option(names = "--brief", description = "Record only the start and the first requests of the node.")
    boolean brief;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (brief) {
            NodeTraining.runBriefly(jar, TrainCommand::exerciseAlone);
        } else {
            NodeTraining.run(jar, TrainCommand::exercise);
        }
        return ExitCode.OK;
    }

    private static void exerciseAlone(Path node) {
        try (NodeClient client = NodeClient.ofDataFolder(node, "")) {
            client.send(NodeApi.status());
            publish(client, new byte[1], "small");
        }
    }

    private static void exercise(Path node, Path peer) throws InterruptedException {
        try (NodeClient one = NodeClient.ofDataFolder(node, "");
                NodeClient other = NodeClient.ofDataFolder(peer, "")) {
            String invitation =
                    Objects.requireNonNull(one.send(PeerApi.invite()).uri());
            JoinOutcome.await(other, other.send(PeerApi.accept(invitation)));
            NodeTraining.announce("exchanging capsules");
            cross(one, other);
            String transfer = cross(other, one);
            for (int look = 0; look < LOOKS; look++) {
                one.send(CapsuleApi.transfer(transfer));
            }
            fetch(publish(other, new byte[1], "small"), node);
        }
        NodeTraining.announce("sharing folders");
        share(node, peer);
        share(peer, node);
        shareThroughMirror(node, peer);
        NodeTraining.announce("shipping releases");
        release(node, peer);
        ask(node);
    }

    /** Commands that start a node of their own mostly do this. A failure costs only speed. */
    private static void shareThroughMirror(Path node, Path peer) {
        try (ScratchFolder scratch = ScratchFolder.temporary()) {
            Path file = Files.write(scratch.path().resolve("file"), new byte[SMALL_FILES]);
            MeshCtl.run(
                    "mirror", "use", outputOf("mirror", "invite", "--quota=1G", "--data=" + peer), "--data=" + node);
            String link = outputOf("share", file.toString(), "--data=" + node);
            MeshCtl.run("get", link, "--output=" + file + "-copy", "--data=" + node);
            MeshCtl.run("zone", "list", "--data=" + node);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A publisher waits for each of these commands. A failure costs only speed. */
    private static void release(Path node, Path peer) {
        try (ScratchFolder scratch = ScratchFolder.temporary();
                NodeClient owner = NodeClient.ofDataFolder(node, "")) {
            Path folder = Files.createDirectory(scratch.path().resolve("build"));
            Files.write(folder.resolve("library"), new byte[RELEASE_BYTES]);
            for (int version = 1; version <= 2; version++) {
                Files.write(folder.resolve("version"), new byte[version]);
                if (MeshCtl.run("capsule", "publish", folder.toString(), "--as=stable.app", "--json", "--data=" + node)
                        == ExitCode.OK) {
                    MeshCtl.run(
                            "name",
                            "add",
                            "app",
                            owner.send(ZoneApi.show("app")).link(),
                            "--data=" + peer);
                    MeshCtl.run(
                            "follow",
                            "stable.app",
                            "--once",
                            "--atomic",
                            "--report",
                            "--output=" + folder + "-copy",
                            "--data=" + peer);
                    MeshCtl.run("rollout", "status", "stable.app", "--wait", "--timeout=5s", "--data=" + node);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String outputOf(String... command) {
        PrintStream usual = System.out;
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
        try {
            MeshCtl.run(command);
        } finally {
            System.setOut(usual);
        }
        return output.toString(StandardCharsets.UTF_8).strip();
    }

    private static void fetch(String id, Path data) {
        MeshCtl.run("capsule", "fetch", id, "--output=" + data.resolveSibling("fetched"), "--data=" + data);
    }

    /** A failure costs only speed, so it does not fail the build. */
    private static void share(Path from, Path to) {
        try (ScratchFolder scratch = ScratchFolder.temporary();
                NodeClient owner = NodeClient.ofDataFolder(from, "")) {
            byte[] content = new byte[SHARED_BYTES];
            new SplittableRandom(0).nextBytes(content);
            Path folder = Files.createDirectory(scratch.path().resolve("shared"));
            Files.write(folder.resolve("file"), content);
            for (int i = 0; i < SMALL_FILES; i++) {
                Files.write(folder.resolve("small-" + i), Arrays.copyOf(content, i));
            }
            String[] share = {"share", folder.toString(), "--as=training", "--data=" + from};
            if (MeshCtl.run(share) == ExitCode.OK) {
                String link = owner.send(ZoneApi.show("training")).link();
                String[] follow = {"follow", link, "--once", "--output=" + folder + "-copy", "--data=" + to};
                MeshCtl.run("get", link, "--output=" + folder + "-copy", "--data=" + to);
                MeshCtl.run(follow);
                Files.writeString(folder.resolve("small-0"), "changed");
                MeshCtl.run(share);
                MeshCtl.run(follow);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Answers the transfer's id. */
    private static String cross(NodeClient from, NodeClient to) {
        String id = publish(from, new byte[CAPSULE_BYTES], "training");
        return new CapsuleFetch(to, id, System.err)
                .run(FetchOptions.DEFAULT, WAIT_SECONDS, new ProgressBar(System.err, false, "fetching "))
                .value()
                .transferId();
    }

    private static String publish(NodeClient client, byte[] content, String name) {
        return client.send(CapsuleApi.publish(content, name, "1")).capsule().capsuleId();
    }

    /** Where no runner starts, the node still gets its cache. */
    private static void runProgram(Path data) {
        try (NodeClient client = NodeClient.ofDataFolder(data, "")) {
            String id = publish(client, DemoProgram.module(), "hello.wasm");
            MeshCtl.run(new String[] {"capsule", "run", id, "--allow=unconfined", "--data=" + data});
        }
    }

    private static void ask(Path data) {
        runProgram(data);
        for (String question : List.of("status", "peers", "capsule list", "trust", "circuits", "state")) {
            String[] words = (question + " --data=").split(" ", -1);
            words[words.length - 1] += data;
            if (MeshCtl.run(words) != ExitCode.OK) {
                throw new CtlFailure(
                        ExitCode.FAILED, "the node did not answer \"" + question + "\" in its training run");
            }
        }
    }
}
