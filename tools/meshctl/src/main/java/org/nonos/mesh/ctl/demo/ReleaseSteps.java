package org.nonos.mesh.ctl.demo;

import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.admin.rollout.ApprovalJson;
import org.nonos.mesh.admin.rollout.RevisionJson;
import org.nonos.mesh.admin.rollout.RolloutApi;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.ctl.approval.ApprovalFiles;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.demo.DemoShell.Result;
import org.nonos.mesh.ctl.demo.DemoShell.Typed;
import org.nonos.mesh.ctl.view.Sizes;

/**
 * Ships a folder to two servers: an approved release, a small update, and a release that they refuse. The servers follow without
 * {@code --atomic}, which Windows lacks.
 */
final class ReleaseSteps {

    private static final String LABEL = "stable.shop";
    private static final String PUBLISH = "capsule publish ./shop/ --as " + LABEL;
    private static final DemoRelease FIRST = new DemoRelease(1);
    private static final DemoRelease UPDATE = new DemoRelease(2);
    private static final DemoRelease FORGED = new DemoRelease(3);

    private final DemoNode publisher;
    private final List<DemoNode> servers;
    private final List<DemoNode> strangers;
    private final DemoShell shell;
    private final PrintStream out;
    private final Waiting waiting;

    ReleaseSteps(DemoMesh mesh, DemoShell shell, PrintStream out, Waiting waiting) {
        this.publisher = mesh.node(1);
        this.servers = List.of(mesh.node(4), mesh.node(5));
        this.strangers = List.of(mesh.node(2), mesh.node(3));
        this.shell = shell;
        this.out = out;
        this.waiting = waiting;
    }

    /** This step needs no node, so it can run while the nodes start. */
    void makePolicy() {
        out.println("\n[gateway] Three maintainers agree that two of them must approve each release.");
        for (String name : List.of("ann", "ben", "cho")) {
            shell.type(name, "approval key ./" + name + ".key").succeed();
        }
        shell.type("ann", "approval policy --threshold 2 ./ann.key.pub ./ben.key.pub ./cho.key.pub -o ./policy")
                .succeed();
        String policy = ApprovalFiles.load(shell.path("policy"))
                .policy()
                .newest()
                .name()
                .toString();
        shell.define("POLICY", policy);
        out.println("  POLICY stands for " + policy + ".");
    }

    void run() throws IOException {
        shipFirstRelease();
        shipUpdate();
        showPrivacy();
        refuseThief();
    }

    private void shipFirstRelease() throws IOException {
        out.println("\n[gateway] Node 1 ships an approved folder to its servers, nodes 4 and 5.");
        publishApproved(FIRST, "ann", "ben");
        shell.define("LINK", publisher.client().send(ZoneApi.show("shop")).link());
        servers.forEach(server -> shell.type(server, "name add shop LINK").succeed());
        install(FIRST);
    }

    private void shipUpdate() throws IOException {
        out.println("\n[state] A small update changes " + Sizes.bytes(DemoRelease.CHANGED_BYTES)
                + " in the middle of a large file.");
        RevisionJson update = publishApproved(UPDATE, "ben", "cho");

        install(UPDATE);
        for (DemoNode server : servers) {
            out.println("  Node " + server.number() + " fetched a patch of " + Sizes.bytes(patchBytes(server, update))
                    + " instead of the whole release of " + Sizes.bytes(update.bytes()) + ".");
        }
        out.println("  With the padding that hides its size, the patch costs each server "
                + Sizes.bytes(Objects.requireNonNull(update.cost()).updateBytes()) + ".");
    }

    private void refuseThief() throws IOException {
        out.println(
                "\n[gateway] A thief takes over node 1, turns off its check of approvals, and publishes her own version.");
        FORGED.writeTo(shell.path("shop"));
        changeZone("zone unset shop stable--approvals");
        RevisionJson forged = publish(FORGED, "--version-label " + FORGED.version() + " --no-patches");
        Map<DemoNode, Result> refusals = followUntil("refused", ExitCode.UNPROVEN, (server, result) -> {
            Demo.require(has(server, UPDATE), "node " + server.number() + " has lost the approved release");
            return result.status() == ExitCode.UNPROVEN;
        });
        for (DemoNode server : servers) {
            Result refusal = Objects.requireNonNull(refusals.get(server));
            out.println("  Node " + server.number() + " gives status " + refusal.status() + " and says: "
                    + refusal.error());
            Demo.require(
                    transfers(server, forged).isEmpty(),
                    "node " + server.number() + " has fetched the thief's release");
        }
        out.println("  Neither server fetched version " + FORGED.version()
                + ", and both still have every byte of version " + UPDATE.version() + ".");
    }

    private RevisionJson publishApproved(DemoRelease release, String... maintainers) throws IOException {
        release.writeTo(shell.path("shop"));
        shell.type(
                        publisher,
                        "approval request ./shop/ --as " + LABEL + " --version-label " + release.version()
                                + " --policy ./policy -o ./request")
                .succeed();
        List<String> options = new ArrayList<>();
        for (String name : maintainers) {
            String file = "./vote-" + (options.size() + 1);
            shell.type(name, "approval sign ./request ./shop/ --key ./" + name + ".key -o " + file)
                    .succeed();
            options.add("--approval " + file);
        }
        RevisionJson revision = publish(release, String.join(" ", options));
        ApprovalJson approval =
                publisher.client().send(RolloutApi.history(LABEL)).approval();
        if (approval == null || !approval.version().equals(revision.version())) {
            throw new CtlFailure(ExitCode.FAILED, LABEL + " carries no approvals for version " + revision.version());
        }
        out.println("  Version " + approval.version() + " is approved by " + approval.threshold() + " of "
                + approval.members() + " maintainers, and the approvals do not show by which.");
        return revision;
    }

    private RevisionJson publish(DemoRelease release, String options) {
        Result result = changeZone(PUBLISH + " " + options);
        return publisher.client().send(RolloutApi.history(LABEL)).revisions().stream()
                .filter(it -> it.current() && it.version().equals(String.valueOf(release.version())))
                .findFirst()
                .orElseThrow(() -> new CtlFailure(ExitCode.FAILED, LABEL + " has not moved. " + result.error()));
    }

    /** In a mesh that is seconds old, the change may reach other nodes only after the command. The servers then wait for it. */
    private Result changeZone(String line) {
        return shell.type(publisher, line).run().expect(ExitCode.OK, ExitCode.TRY_LATER);
    }

    private void showPrivacy() {
        List<String> releases = publisher.client().send(RolloutApi.history(LABEL)).revisions().stream()
                .map(RevisionJson::capsuleId)
                .toList();
        for (DemoNode stranger : strangers) {
            Demo.require(
                    stranger.client()
                                    .list(CapsuleApi.list())
                                    .map(CapsuleJson::capsuleId)
                                    .noneMatch(releases::contains)
                            && stranger.client()
                                    .list(CapsuleApi.patches())
                                    .findAny()
                                    .isEmpty(),
                    "node " + stranger.number() + " has learned of a private release");
        }
        out.println("  Nodes 2 and 3 lack the zone's link, so they know nothing of the release or its patches.");
    }

    private void install(DemoRelease release) {
        followUntil(
                "installed", ExitCode.OK, (server, result) -> result.status() == ExitCode.OK && has(server, release));
        out.println("  Both servers have verified the approvals, and have every byte of version " + release.version()
                + ".");
    }

    /** Runs the servers' commands side by side. A command is repeated if its node has not heard of the release yet. */
    private Map<DemoNode, Result> followUntil(String label, int status, BiPredicate<DemoNode, Result> isDone) {
        Map<DemoNode, Typed> pending = new LinkedHashMap<>();
        for (DemoNode server : servers) {
            pending.put(
                    server,
                    shell.type(server, "follow " + LABEL + " -o ./" + folderOf(server) + " --require POLICY --once"));
        }
        Map<DemoNode, Result> done = new LinkedHashMap<>();
        waiting.until(label, servers.size(), "servers", () -> {
            runAll(pending).forEach((server, result) -> {
                result.expect(status, ExitCode.OK, ExitCode.TRY_LATER, ExitCode.NOT_FOUND);
                if (isDone.test(server, result)) {
                    pending.remove(server);
                    done.put(server, result);
                }
            });
            return done.size();
        });
        return done;
    }

    private static Map<DemoNode, Result> runAll(Map<DemoNode, Typed> commands) {
        return commands.entrySet().stream()
                .gather(Gatherers.mapConcurrent(
                        commands.size(),
                        it -> Map.entry(it.getKey(), it.getValue().run())))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private boolean has(DemoNode server, DemoRelease release) {
        return release.isIn(shell.path(folderOf(server)));
    }

    private static String folderOf(DemoNode server) {
        return "server-" + server.number();
    }

    private static long patchBytes(DemoNode server, RevisionJson update) {
        return transfers(server, update).stream()
                .filter(it -> it.knownState() == TransferJson.State.DONE)
                .mapToLong(TransferJson::patchBytes)
                .filter(bytes -> bytes > 0 && bytes < update.bytes() / 10)
                .findFirst()
                .orElseThrow(() ->
                        new CtlFailure(ExitCode.FAILED, "node " + server.number() + " did not use a small patch"));
    }

    private static List<TransferJson> transfers(DemoNode server, RevisionJson release) {
        return server.client()
                .list(CapsuleApi.transfers())
                .filter(it -> it.capsuleId().equals(release.capsuleId()))
                .toList();
    }
}
