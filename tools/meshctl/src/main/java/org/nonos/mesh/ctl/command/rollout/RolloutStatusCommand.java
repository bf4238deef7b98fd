package org.nonos.mesh.ctl.command.rollout;

import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.follow.ReportApi;
import org.nonos.mesh.admin.follow.RolloutStatusJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.get.ReadSession;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.option.TypedDuration;
import org.nonos.mesh.ctl.view.NodeNames;
import org.nonos.mesh.ctl.view.RolloutStatusText;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.protocol.text.ShortId;
import org.nonos.mesh.protocol.text.TypedId;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows which servers run a label's capsule, and can wait until all do. */
@Command(
        name = "status",
        mixinStandardHelpOptions = true,
        description = "Shows which of the servers that follow with --report run a label's release.",
        footer =
                "%nThe exit status is 0 if all of them run it, 1 if one has refused it, and 75 while that is open. A rollout without reports never succeeds.")
public final class RolloutStatusCommand implements Callable<Integer> {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(10);
    private static final long MIN_PAUSE_MILLIS = 500;
    private static final long MAX_PAUSE_MILLIS = 3_000;

    @Mixin
    NodeOptions node = new NodeOptions();

    @Parameters(paramLabel = "LABEL.ZONE", description = RolloutCommand.LABEL)
    String typed = "";

    @Option(
            names = {"-w", "--wait"},
            description =
                    "Wait until all servers run the release and have confirmed that with a fresh report, or until one refuses it.")
    boolean waits;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            converter = TypedDuration.class,
            description = "With --wait, give up after this time (default: 10min).")
    @Nullable
    Duration timeout;

    @Option(
            names = "--expect",
            paramLabel = "N",
            description = "Succeed only if at least this many servers report (default: 1).")
    int expect = 1;

    @Option(
            names = "--machines",
            paramLabel = "N",
            description =
                    "Succeed only if at least this many different nodes report. A node with several follows, or with clones, counts once.")
    int machines = 1;

    @Option(
            names = "--capsule",
            paramLabel = "ID",
            description =
                    "Succeed only for this release, and not for another that the label may name by now. Its short id is enough.")
    @Nullable
    String capsule;

    /** This text tells the node which calls belong to one wait. */
    private @Nullable String waitId;

    @Override
    public Integer call() {
        String name = RolloutCommand.name(typed).text();
        if (capsule != null
                && ShortId.of(capsule).isEmpty()
                && !TypedId.parse(capsule).isOk()) {
            throw new CtlFailure(
                    ExitCode.USAGE, "--capsule needs the release's id, or at least its first 8 hexadecimal digits");
        }
        waitId = waits ? UUID.randomUUID().toString() : null;
        if (expect < 1 || machines < 1) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "--expect and --machines must be at least 1, because a rollout without reports never succeeds");
        }
        if (timeout != null && !waits) {
            throw new CtlFailure(ExitCode.USAGE, "--timeout applies only with --wait");
        }
        if (node.own().remote()) {
            return run(name);
        }
        return node.withNode(running -> {
            running.awaitPeers();
            return run(name);
        });
    }

    private int run(String name) {
        Answer<RolloutStatusJson> answer = waits ? await(name) : ask(name, false);
        RolloutStatusJson status = answer.value();
        requireAwaited(status);
        node.show(System.out, answer, it -> {
            try (NodeClient client = node.connect()) {
                RolloutStatusText.print(it, new NodeNames(client), System.out);
            }
        });
        if (status.knownState() != RolloutStatusJson.State.COMPLETE) {
            throw failureOf(status);
        }
        if (!node.json) {
            System.out.println(status.summary());
        }
        return ExitCode.OK;
    }

    private CtlFailure failureOf(RolloutStatusJson status) {
        if (status.knownState() == RolloutStatusJson.State.FAILED) {
            return new CtlFailure(
                    ExitCode.FAILED,
                    "the rollout has failed. " + status.summary()
                            + " If the cause is in the release, publish a repair, or go back with mesh rollout undo --last-good "
                            + status.name()
                            + ". To have a refused release tried again, repeat its publish with --retry "
                            + Sizes.brief(status.capsuleId()) + ".");
        }
        boolean late = waits && status.knownState() == RolloutStatusJson.State.PENDING;
        return new CtlFailure(
                ExitCode.CANNOT_TELL,
                (late ? "the rollout did not finish within the --timeout. " : "the rollout is not complete. ")
                        + status.summary());
    }

    /** Once the node has answered, the wait outlasts its restart. */
    private Answer<RolloutStatusJson> await(String name) {
        Duration limit = Objects.requireNonNullElse(timeout, DEFAULT_TIMEOUT);
        Polling polling = new Polling(MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS);
        Answer<RolloutStatusJson> answer = polling.repeat(limit, ReadSession::mayPass, () -> ask(name, false));
        requireAwaited(answer.value());
        String shown = "";

        while (answer.value().knownState() == RolloutStatusJson.State.PENDING && !polling.hasLasted(limit)) {
            RolloutStatusJson before = answer.value();
            if (!before.summary().equals(shown)) {

                shown = before.summary();
                System.err.println("waiting: " + shown);
            }
            answer = polling.repeat(
                    limit, e -> ReadSession.mayPass(e) || e.exitCode() == ExitCode.UNREACHABLE, () -> ask(name, true));
            if (!answer.value().capsuleId().equals(before.capsuleId())) {
                throw superseded(before, answer.value());
            }
        }
        return answer;
    }

    /** The next release's success says nothing about the awaited one, which a colleague may have undone. */
    private static CtlFailure superseded(RolloutStatusJson awaited, RolloutStatusJson present) {
        return new CtlFailure(
                ExitCode.CANNOT_TELL,
                "the label moved to " + Sizes.brief(present.capsuleId()) + " before all servers ran "
                        + Sizes.brief(awaited.capsuleId()) + ". mesh rollout history " + present.name()
                        + " shows the move. Run this command again to wait for the new release.");
    }

    private Answer<RolloutStatusJson> ask(String name, boolean hold) {
        try (NodeClient client = node.connect()) {
            return client.exchange(ReportApi.status(name, expect, machines, waitId, hold));
        }
    }

    private void requireAwaited(RolloutStatusJson status) {
        if (capsule != null
                && !TypedId.parse(capsule)
                        .asOptional()
                        .map(it -> it.hex().equals(status.capsuleId()))
                        .orElseGet(() -> ShortId.of(String.valueOf(capsule))
                                .orElseThrow()
                                .matches(status.capsuleId()))) {
            throw new CtlFailure(
                    ExitCode.CANNOT_TELL,
                    status.name() + " names " + Sizes.brief(status.capsuleId())
                            + ", and not the release of --capsule, so that release has been undone or replaced, or was never published here. On the publisher's node, mesh rollout history "
                            + status.name() + " shows the moves.");
        }
    }
}
