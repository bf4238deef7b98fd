package org.nonos.mesh.ctl.command.capsule;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.follow.FollowApi;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.follow.NewFollowJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.option.TypedDelay;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.RealmText;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.rollout.follow.FollowDelay;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.rollout.writer.FollowSpec;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options with which {@code seed} and {@code capsule start} have the node follow a label. */
public final class FollowOptions {

    private static final long POLL_MILLIS = 200;

    @Option(
            names = "--follow",
            description = "Follow the label LABEL.ZONE, and switch to each new capsule that it points to. The node"
                    + " keeps following after a restart.")
    boolean follow;

    @Option(
            names = "--delay",
            paramLabel = "DELAY",
            converter = TypedDelay.class,
            description = TypedDelay.HELP + " This requires --follow.")
    @Nullable
    FollowDelay delay;

    @Option(
            names = "--live",
            description =
                    "With --follow, learn of every change to the label immediately. This causes constant traffic.")
    boolean live;

    @Mixin
    DropRequireOption drop = new DropRequireOption();

    @Mixin
    ReportOption report = new ReportOption();

    @Mixin
    DirectFetchOption direct = new DirectFetchOption();

    /** Returns the option {@code --direct}, which a seed also takes without {@code --follow}. */
    public DirectFetchOption direct() {
        return direct;
    }

    /** @throws CtlFailure if an option that needs {@code --follow} is given without it */
    public boolean isGiven() {
        if (!follow && (live || delay != null || drop.drop)) {
            throw new CtlFailure(ExitCode.USAGE, "--delay, --live and --drop-require apply only with --follow");
        }
        if ((report.isGiven() || report.replica) && !follow) {
            throw new CtlFailure(ExitCode.USAGE, "--report and --replica apply only with --follow");
        }
        return follow;
    }

    public static LabelName name(String option, String typed) {
        return switch (LabelName.parse(typed)) {
            case Decoded.Ok<LabelName>(LabelName name) -> name;
            case Decoded.Refused<LabelName> refused ->
                throw new CtlFailure(ExitCode.USAGE, option + " needs a label: " + refused.detail());
        };
    }

    public static List<FollowJson> list(NodeClient client) {
        return client.send(FollowApi.list()).items();
    }

    /** Returns none if the node is stopped. */
    public static List<FollowJson> listIfRunning(NodeOptions node) {
        try (NodeClient client = node.connect()) {
            return list(client);
        } catch (CtlFailure _) {
            return List.of();
        }
    }

    /** Returns the node's own site or seed of this name, if the text is such a name. */
    public static Optional<FollowJson> find(NodeClient client, String typed) {
        return LabelName.parse(typed)
                .asOptional()
                .flatMap(name -> list(client).stream()
                        .filter(it -> it.name().equals(name.text()) && it.jobId() == null)
                        .findFirst());
    }

    public Answer<FollowJson> seed(NodeClient client, String typed, RequireOption required) {
        FollowSpec spec = spec(typed, new FollowSpec.Terms(false, false, true, List.of(), required.names()), "/");
        return begin(client, spec.name().text(), given(spec.options(null, drop.isGiven(required)), null));
    }

    Answer<FollowJson> start(
            NodeClient client,
            CapsuleToRun capsule,
            boolean atNode,
            boolean listed,
            @Nullable String probe,
            @Nullable String listen) {
        List<String> allowed = capsule.allowed.isBlank() ? List.of() : List.of(capsule.allowed);
        FollowSpec spec = spec(
                capsule.capsule,
                new FollowSpec.Terms(true, atNode, atNode || listed, allowed, capsule.required.names()),
                Objects.requireNonNullElse(probe, "/"));
        return begin(client, spec.name().text(), given(spec.options(listen, drop.isGiven(capsule.required)), probe));
    }

    /** Leaves out the safeguards that the user has not typed, so that the node keeps those of an existing follow. */
    private NewFollowJson given(NewFollowJson all, @Nullable String probe) {
        return new NewFollowJson(
                all.action(),
                all.link(),
                all.atNode(),
                all.listed(),
                all.allow(),
                all.require(),
                delay == null ? null : FollowSpec.typed(delay),
                probe,
                all.live(),
                all.dropRequire(),
                report.isGiven() ? Boolean.TRUE : null,
                all.reportAs(),
                all.direct(),
                all.listen(),
                all.replica());
    }

    private FollowSpec spec(String typed, FollowSpec.Terms terms, String probe) {
        return checked(() -> new FollowSpec(
                name("--follow", typed),
                Optional.empty(),
                terms,
                Objects.requireNonNullElse(delay, FollowDelay.NONE),
                probe,
                live,
                Optional.of(Objects.requireNonNullElse(report.name, "")).filter(_ -> report.isGiven()),
                report.replica,
                direct.isGiven(),
                Optional.empty(),
                Optional.empty()));
    }

    /** @throws CtlFailure if the options contradict each other */
    public static FollowSpec checked(Supplier<FollowSpec> options) {
        try {
            return options.get();
        } catch (IllegalArgumentException e) {
            throw new CtlFailure(ExitCode.USAGE, String.valueOf(e.getMessage()));
        }
    }

    /** Returns once a version runs, or at once for a seed whose label has no release yet. */
    private Answer<FollowJson> begin(NodeClient client, String name, NewFollowJson request) {
        Optional<FollowJson> before = find(client, name);
        before.filter(it -> !it.declared() && !it.action().equals(request.action()))
                .ifPresent(other -> {
                    throw new CtlFailure(
                            ExitCode.FAILED,
                            "this node already follows " + name + " with " + other.action()
                                    + "; end that with mesh capsule stop " + name
                                    + " first. To serve and seed it, use mesh capsule start --follow --listed");
                });
        direct.printNotice();
        Answer<FollowJson> answer = client.exchange(FollowApi.put(name, request));
        System.err.println("the node follows " + name + " until you run mesh capsule stop " + name);
        if (Objects.requireNonNullElse(request.require(), List.of()).isEmpty()
                && !answer.value().require().isEmpty()) {
            System.err.println("note: the follow still requires a proof for "
                    + String.join(" or ", answer.value().require()) + "; --drop-require ends that");
        }
        NewFollowJson options = answer.value().options();
        if (request.delay() == null && options != null && options.delay() != null) {
            System.err.println("note: the follow keeps its delay of " + options.delay() + "; --delay 0s ends that");
        }
        printPortNotes(before, answer.value(), request);
        String listen = answer.value().listen();
        if (listen != null) {
            RealmText.warnOutside(client, "whoever can reach " + listen + " reads the site without the realm key");
        }
        Polling polling = Polling.every(POLL_MILLIS);
        while (answer.value().knownState() == FollowJson.State.FETCHING) {
            polling.pause();
            answer = client.exchange(FollowApi.show(name));
        }
        FollowJson result = answer.value();
        if (before.isEmpty()
                && "seed".equals(request.action())
                && result.wanted() == null
                && result.running() == null) {
            return answer;
        }
        if (result.problem() != null) {
            throw new CtlFailure(
                    exitCode(String.valueOf(result.problemCode())),
                    PeerText.plain(result.problem()) + " The node keeps following, and takes the next good version.");
        }
        if (result.running() == null) {
            throw new CtlFailure(
                    ExitCode.TRY_LATER,
                    PeerText.plain(Objects.requireNonNullElse(result.lookupProblem(), "No version runs yet."))
                            + " The node keeps following.");
        }
        if (result.lookupProblem() != null) {
            System.err.println(
                    "warning: the version that runs may not be the newest. " + PeerText.plain(result.lookupProblem()));
        }
        return answer;
    }

    private static void printPortNotes(Optional<FollowJson> before, FollowJson follow, NewFollowJson request) {
        String listen = follow.listen();
        if (listen == null) {
            before.map(FollowJson::listen)
                    .ifPresent(it -> System.err.println("note: the site no longer listens on " + it
                            + "; repeat the command with --listen " + it + " to keep that port"));
        } else if (!Boolean.TRUE.equals(request.atNode()) && !listen.matches("(127\\.|\\[::1]).*")) {
            System.err.println("warning: whoever can reach " + listen
                    + " learns that this machine hosts the hidden site; give only a port to keep it on loopback");
        }
    }

    private static int exitCode(String problemCode) {
        return switch (problemCode) {
            case ErrorCodes.PROOF_REQUIRED -> ExitCode.UNPROVEN;
            case ErrorCodes.PROOF_UNAVAILABLE, ErrorCodes.CAPSULE_NOT_HELD, ErrorCodes.LINK_UNREACHABLE ->
                ExitCode.TRY_LATER;
            default -> ExitCode.FAILED;
        };
    }
}
