package org.nonos.mesh.tests.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.approval.ReleaseContent;
import org.nonos.mesh.apps.releases.follow.CapsuleHost;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.protocol.capsule.AccessKey;
import org.nonos.mesh.protocol.capsule.CapsuleDescription;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutFailure;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.rollout.writer.FollowSpec;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.api.CapsuleInfo;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.Running;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.TransferInfo;
import org.nonos.mesh.state.api.TransferState;

/**
 * Does with a real state core what {@code NodeCapsules} does through gRPC. It stands in for the runtime and for the proof policy: a
 * site is an entry in the state core's running table, and the publisher's records say which releases have a proof.
 */
final class StateHost implements CapsuleHost {
    private static final long MAX_WAIT_MILLIS = 5 * Intervals.MINUTE;

    private final Machine machine;
    private final SimulatedMesh.Node node;
    private final Publisher publisher;
    private final Tally tally;
    private final Consumer<Published> serving;
    private Optional<Published> served = Optional.empty();

    /** @param serving is told of each release that is put to use */
    StateHost(Machine machine, Publisher publisher, Tally tally, Consumer<Published> serving) {
        this.machine = machine;
        this.node = machine.state;
        this.publisher = publisher;
        this.tally = tally;
        this.serving = serving;
        reportRunning();
    }

    Optional<Published> served() {
        return served;
    }

    @Override
    public void claim(String owner, Set<Bytes32> needed, Set<Bytes32> spare, boolean listed) {
        machine.step();
        Reply<String> reply = node.ask(ask -> new StateInput.Claim(owner, needed, spare, listed, ask));
        assertThat(reply).isEqualTo(Reply.given(owner));
    }

    @Override
    public Set<String> owners() {
        return Set.copyOf(node.ask(StateInput.AskOwners::new));
    }

    @Override
    public Optional<Release.Details> describeCopy(Bytes32 capsule) {
        if (!node.holds(capsule)) {
            return Optional.empty();
        }
        CapsuleDescription found = node.known(capsule).manifest().description();
        return Optional.of(new Release.Details(Release.Details.series("publisher", found.name()), found.version(), ""));
    }

    @Override
    public long publishedCycle(FollowSpec spec, Bytes32 capsule) {
        return find(capsule, List.of(), spec.terms().listed()).publishedCycle();
    }

    @Override
    public ReleaseContent describe(FollowSpec spec, Bytes32 capsule) {
        return Maintainers.contentOf(find(capsule, List.of(), spec.terms().listed()));
    }

    @Override
    public byte[] read(Bytes32 capsule, int maxBytes) {
        return node.content(capsule, (int) Math.min(maxBytes, lengthOf(capsule)));
    }

    private long lengthOf(Bytes32 capsule) {
        return node.known(capsule).manifest().description().length();
    }

    /** Describes a capsule if it has a proof under one of the names, or if there are no names. */
    CapsuleDescription find(Bytes32 capsule, List<String> required, boolean listed) {
        CapsuleInfo info = await(ask -> new StateInput.FindProof(capsule, listed, ask));
        boolean proved =
                !required.isEmpty() && publisher.release(capsule).proved() && !machine.revoked.contains(capsule);
        if (!required.isEmpty() && !(proved && required.contains(Published.KEY))) {
            tally.count(Tally.Outcome.PROOF_REFUSED);
            throw new RolloutFailure(
                    RolloutFailure.Kind.REFUSED, ErrorCodes.PROOF_REQUIRED, "The requirement is not met.");
        }
        return info.manifest().description();
    }

    @Override
    public void requireProof(FollowSpec spec, Bytes32 capsule) {
        find(capsule, spec.terms().required(), spec.terms().listed());
    }

    @Override
    public String kindOf(FollowSpec spec, Bytes32 capsule) {
        return "";
    }

    @Override
    public void fetch(FollowSpec spec, Bytes32 capsule, Optional<Bytes32> running, BooleanSupplier wanted) {
        download(capsule, spec.terms().listed());
    }

    @Override
    public void offer(Bytes32 capsule) {
        download(capsule, true);
    }

    /** The state core refuses to fetch a held capsule, but a listed request still makes it offer the copy. */
    void download(Bytes32 capsule, boolean listed) {
        long leftBytes = machine.trafficLeftBytes;
        Function<Ask<Reply<TransferInfo>>, StateInput> request =
                ask -> new StateInput.Fetch(capsule, FetchOptions.DEFAULT, !listed, true, leftBytes, ask);
        if (node.holds(capsule)) {
            node.step(request.apply(_ -> true));
            return;
        }
        long servedBefore = machine.network.servedBytes();
        String transferId = await(request).transferId();
        machine.network.runUntil(
                () -> {
                    machine.step();
                    return transfer(transferId).state() != TransferState.RUNNING;
                },
                MAX_WAIT_MILLIS);
        if (machine.trafficLeftBytes != Long.MAX_VALUE) {
            machine.trafficLeftBytes =
                    Math.max(0, machine.trafficLeftBytes - (machine.network.servedBytes() - servedBefore));
        }
        requireDone(transfer(transferId));
        assertThat(lengthOf(capsule))
                .as("a follow's download fits into the traffic limit")
                .isLessThanOrEqualTo(leftBytes);
        Optional<Runnable> meanwhile = machine.duringFetch;
        machine.duringFetch = Optional.empty();
        meanwhile.ifPresent(Runnable::run);
    }

    private TransferInfo transfer(String id) {
        return await(ask -> new StateInput.AskTransfer(id, ask));
    }

    private void requireDone(TransferInfo transfer) {
        if (transfer.state() == TransferState.DONE) {
            return;
        }
        throw switch (transfer.cause()) {
            case ROOM -> blocked(Tally.Outcome.NO_ROOM, ErrorCodes.RESOURCE_EXHAUSTED, transfer);
            case TRAFFIC -> blocked(Tally.Outcome.POSTPONED, ErrorCodes.TRAFFIC_POSTPONED, transfer);
            case OTHER, CANCELLED -> notHeld(transfer.failure());
        };
    }

    private RolloutFailure blocked(Tally.Outcome outcome, String code, TransferInfo transfer) {
        tally.count(outcome);
        return new RolloutFailure(RolloutFailure.Kind.BLOCKED, code, transfer.failure());
    }

    private static RolloutFailure notHeld(String sentence) {
        return new RolloutFailure(RolloutFailure.Kind.TRANSIENT, ErrorCodes.CAPSULE_NOT_HELD, sentence);
    }

    private <A> A await(Function<Ask<Reply<A>>, StateInput> question) {
        List<Reply<A>> replies = new ArrayList<>();
        node.step(question.apply(replies::add));
        if (replies.isEmpty()) {
            assertThat(machine.network.runUntil(() -> !replies.isEmpty(), MAX_WAIT_MILLIS))
                    .as("the state core answers")
                    .isTrue();
        }
        return switch (replies.getFirst()) {
            case Reply.Given<A>(A answer) -> answer;
            case Reply.Refused<A> refused -> throw notHeld(refused.sentence());
        };
    }

    @Override
    public void probe(FollowSpec spec, Bytes32 capsule) {
        machine.step();
    }

    @Override
    public void stage(String folder, Bytes32 capsule, boolean outsideLinks) {
        throw new AssertionError("The model declares no folder.");
    }

    @Override
    public void show(String folder, Bytes32 capsule, boolean outsideLinks) {
        throw new AssertionError("The model declares no folder.");
    }

    @Override
    public void serve(FollowSpec spec, Release release, long sinceMillis) {
        machine.step();
        Published next = publisher.release(release.capsule());
        serving.accept(next);
        served = Optional.of(next);
        reportRunning();
    }

    @Override
    public void withdraw(LabelName name) {
        served = Optional.empty();
        reportRunning();
    }

    /** Every site of the model is hidden. */
    private void reportRunning() {
        List<Bytes32> reported = node.ask(StateInput.AskRunning::new).stream()
                .map(Running::capsuleId)
                .toList();
        Optional<Bytes32> running = served.map(Published::id);
        reported.stream()
                .filter(id -> !running.equals(Optional.of(id)))
                .forEach(id -> node.step(new StateInput.RemoveRunning(id, _ -> true)));
        running.filter(id -> !reported.contains(id))
                .ifPresent(id -> node.step(new StateInput.ReportRunning(new Running(id, id, 1, true), _ -> true)));
    }

    @Override
    public void log(String line) {
        // The model judges what is served, and RolloutTest checks the log.
    }

    @Override
    public void hint(AccessKey key, Bytes32 capsule, NodeId source) {
        throw new AssertionError("these tests have no private candidates");
    }
}
