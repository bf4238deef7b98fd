package org.nonos.mesh.tests.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.apps.releases.node.VirtualReports.reportsOf;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import org.nonos.mesh.apps.releases.follow.FolderTable;
import org.nonos.mesh.apps.releases.follow.FollowSyntax;
import org.nonos.mesh.apps.releases.follow.FollowTable;
import org.nonos.mesh.apps.releases.follow.LabelSource;
import org.nonos.mesh.apps.releases.follow.ReportBoard;
import org.nonos.mesh.apps.releases.follow.TypedLabel;
import org.nonos.mesh.apps.releases.follow.ZoneLabels;
import org.nonos.mesh.apps.releases.service.follow.FollowListAccess;
import org.nonos.mesh.apps.sharing.service.zone.FollowedLabels;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.node.VirtualNode;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.RolloutStatus;
import org.nonos.mesh.rollout.writer.FollowSpec;

/** One follower on its own machine. This class starts the node's follows, takes their rounds, and checks their lag and disk use. */
abstract class Follower {
    static final String FAILED = "GATEWAY-FOLLOW-FAILED";
    static final String BEHIND = "GATEWAY-FOLLOW-BEHIND";
    static final String STALE = "GATEWAY-FOLLOW-STALE";
    private static final long CACHE_BYTES = Published.MAX_BYTES;

    /** No label expires this soon after its publisher has left. */
    static final long MIN_LABEL_LIFE_MILLIS = 60 * Intervals.DAY;

    private static final String EXPIRING = "GATEWAY-FOLLOW-EXPIRING";

    /** Answers are padded, so even a small release can take this much traffic. */
    private static final long MAX_FETCH_BYTES = 1_000_000;

    /** A folder's label counts as stale only after twelve hours. */
    private static final long MAX_UNSEEN_MILLIS = 13 * Intervals.HOUR;

    private static final int MAX_STEPS = 100;

    final Role role;
    final Machine machine;
    final Publisher publisher;
    final Tally tally;
    final Oracle oracle;
    final RandomGenerator random;
    StateHost host;
    FollowTable table;
    FolderTable folders;
    FollowListAccess view;

    private boolean labelReadable;
    private boolean dying;
    private OptionalLong unhinderedSinceMillis = OptionalLong.empty();
    private OptionalLong warnedAtMillis = OptionalLong.empty();

    Follower(Role role, Machine machine, Publisher publisher, Tally tally, RandomGenerator random) {
        this.role = role;
        this.machine = machine;
        this.publisher = publisher;
        this.tally = tally;
        this.random = random;
        this.oracle = new Oracle(machine.network, tally);
        machine.state.limitCache(CACHE_BYTES);
    }

    /** Gives the follow's command, for the first time or again. */
    abstract void command(Options options);

    /** Opens the follow after the node has started. */
    abstract void open();

    abstract void lookUp(boolean recheck);

    /** Does some of the work that is due, and returns the time until there is more. */
    abstract long advance();

    abstract RolloutStatus status();

    /** Checks what the follower serves or has handed to its hook. */
    abstract void checkUse(List<String> findings);

    /** Returns whether something besides its machine's limits keeps this follower from taking the release. */
    abstract boolean rejects(Published release);

    /** Returns the name under which a rolling folder reports. */
    Optional<String> rollsAs() {
        return Optional.empty();
    }

    void restart() {
        machine.restart();
        machine.network.settle();
        open();
    }

    final void openTable(FollowTable.Settings settings) {
        ZoneContext context = machine.newContext(random);
        host = new StateHost(machine, publisher, tally, this::runs);
        table = new FollowTable(context, this::readLabel, host, machine.zone.storage.keys(), settings);
        folders = new FolderTable(
                table,
                subject -> new FolderSource.Labels(this, new TypedLabel(reportsOf(machine.zone), subject)),
                (subject, listed) -> ReportBoard.of(reportsOf(machine.zone), subject, listed));
        view = new FollowListAccess(context, reportsOf(machine.zone), table, folders);
    }

    /** Reads the label from the real zones, and tells the oracle what the follower has seen. */
    final LabelSource.Lookup readLabel(FollowSpec spec, boolean recheck) {
        return readLabel(new ZoneLabels(reportsOf(machine.zone)), spec, recheck);
    }

    final LabelSource.Lookup readLabel(LabelSource source, FollowSpec spec, boolean recheck) {
        labelReadable = false;
        LabelSource.Lookup lookup = source.lookUp(spec, recheck);
        oracle.saw(lookup.sighting().version(), lookup.sighting().capsule().map(publisher::release), !machine.cutOff);
        oracle.sawApproval(lookup.sighting().companion().flatMap(publisher::approvalIn));
        labelReadable = !machine.cutOff;
        return lookup;
    }

    final FollowSpec spec(Options options) {
        List<String> words = new ArrayList<>(
                List.of(role == Role.SEED ? "seed" : "start", Publisher.NAME.text(), "link=" + publisher.link()));
        if (options.delay().maxMillis() > 0) {
            words.add("delay=" + options.delay().text());
        }
        options.required().forEach(it -> words.add("require=" + it));
        return FollowSyntax.entry(words);
    }

    final void runs(Published release) {
        if (oracle.runs(release)) {
            tally.count(role);
            unhinderedSinceMillis = OptionalLong.empty();
        }
    }

    /** Has the node killed during its next round, or else at the end of that round. */
    final void killInNextRound() {
        dying = true;
    }

    /** Reads the label, does the work that is due, and checks the invariants. */
    final void round(boolean recheck) {
        if (dying) {
            dying = false;
            machine.killSoon(random);
            try {
                work(recheck);
            } catch (VirtualNode.Killed _) {
                tally.count(Tally.Outcome.KILLED_AT_WORK);
            }
            restart();
        }
        work(recheck);
        List<String> findings = view.findings();
        checkUse(findings);
        checkLabel(findings);
        checkLag(findings);
        checkDisk();
    }

    /** The first retries come within seconds, so their time is not skipped. */
    private void work(boolean recheck) {
        lookUp(recheck);
        for (int step = 0; step < MAX_STEPS; step++) {
            long idleMillis = advance();
            if (idleMillis > 0) {
                if (status().lastFailure().isEmpty() || status().problem().isPresent()) {
                    return;
                }
                machine.network.runUntil(() -> false, idleMillis);
            }
        }
        throw new AssertionError("the follow never rests: " + status());
    }

    private void checkLabel(List<String> findings) {
        if (publisher.isPresent()) {
            warnedAtMillis = OptionalLong.empty();
        } else if (warnedAtMillis.isEmpty() && findings.contains(EXPIRING)) {
            warnedAtMillis = OptionalLong.of(machine.network.nowMillis());
        }
        if (!oracle.label().equals(publisher.label()) && publisher.unchangedMillis() > MAX_UNSEEN_MILLIS) {
            assertThat(findings)
                    .as("a finding explains why the label's change is unseen")
                    .contains(STALE);
            assertThat(machine.cutOff || publisher.absentMillis() > MIN_LABEL_LIFE_MILLIS)
                    .as("something hides the label's change")
                    .isTrue();
        }
    }

    /** Returns for how long a finding has said that the absent publisher's label will expire. */
    final long warnedMillis() {
        return machine.network.nowMillis() - warnedAtMillis.orElse(machine.network.nowMillis());
    }

    /** A finding excuses a lag only while the model knows of an obstacle, or a follower could pass by always complaining. */
    private void checkLag(List<String> findings) {
        OptionalLong overdueMillis = oracle.overdueMillis();
        if (overdueMillis.orElse(0) > Intervals.HOUR) {
            assertThat(findings)
                    .as("a finding explains why none of %s runs", oracle.candidates())
                    .containsAnyOf(FAILED, BEHIND);
            tally.count(Tally.Outcome.LAG_EXPLAINED);
        }
        if (oracle.running().isPresent() && oracle.acceptable().isEmpty()) {
            assertThat(findings)
                    .as("a finding says that no release meets the requirement")
                    .contains(FAILED);
            tally.count(Tally.Outcome.SUSPENDED);
        }
        long nowMillis = machine.network.nowMillis();
        if (overdueMillis.isEmpty()
                || !labelReadable
                || oracle.candidates().stream().anyMatch(this::isHindered)) {
            unhinderedSinceMillis = OptionalLong.empty();
        } else if (unhinderedSinceMillis.isEmpty()) {
            unhinderedSinceMillis = OptionalLong.of(nowMillis);
        }
        assertThat(nowMillis - unhinderedSinceMillis.orElse(nowMillis))
                .as(
                        "the time for which nothing has kept %s from running; the follow reports %s",
                        oracle.candidates(), status().problem())
                .isLessThanOrEqualTo(Intervals.HOUR);
    }

    /** A follower needs room for the running release and the next one, but not for the previous one. */
    private boolean isHindered(Published release) {
        long neededBytes =
                release.bytes() + oracle.running().map(Published::bytes).orElse(0) + machine.keptBytes();
        return !oracle.meets(release)
                || !publisher.offers(release)
                || neededBytes > machine.state.roomBytes
                || machine.trafficLeftBytes < MAX_FETCH_BYTES
                || rejects(release);
    }

    /** The folder's node keeps no previous release, but it is the only one whose cache is used. */
    private void checkDisk() {
        assertThat(machine.state.usedBytes() - machine.keptBytes() - publisher.companionBytes())
                .as("the bytes of the running and the next release, and of the previous one or the cache")
                .isLessThanOrEqualTo(
                        2L * Published.MAX_BYTES + (role == Role.FOLDER ? CACHE_BYTES : Published.MAX_BYTES));
        machine.kept.forEach(it -> assertThat(machine.hasWhole(it))
                .as("the operator's own copy of %s stays", it)
                .isTrue());
    }

    /** Checks that a browser on this machine gets no other release under the label's name than the one that the follow runs. */
    final void checkBrowser() {
        Optional<Bytes32> shown = view.list
                .find(spec(Options.DEFAULT).link().orElseThrow().address().id().hash(), Publisher.NAME.label())
                .flatMap(FollowedLabels.Followed::accepted);
        shown.ifPresent(it -> assertThat(oracle.acceptable())
                .as("the release that browsers get")
                .contains(publisher.release(it)));
    }
}
