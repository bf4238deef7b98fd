package org.nonos.mesh.tests.rollout;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.rollout.follow.FollowDelay;
import org.nonos.mesh.simulation.VirtualTime;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.StateInput;

/** Holds the publisher and the followers, and applies events to them. */
final class World implements AutoCloseable {
    private static final int MACHINES = 7;
    private static final FollowDelay LONG_DELAY = new FollowDelay(4 * Intervals.DAY, 4 * Intervals.DAY);
    private static final List<FollowDelay> DELAYS = List.of(
            FollowDelay.NONE, FollowDelay.NONE, new FollowDelay(Intervals.HOUR, 12 * Intervals.HOUR), LONG_DELAY);

    final Network network;
    final Publisher publisher;
    final Tally tally = new Tally();
    final Newcomers newcomers;

    private final RandomGenerator random;
    private final NodeFollower seed;
    private final NodeFollower site;
    private final NodeFollower declared;
    private final FolderFollower folder;
    private final List<Follower> followers;
    private final Twin twin;

    /** Ends the troubles. It is apart from the network's time, so that they end between rounds. */
    private final VirtualTime endings = new VirtualTime();

    private final Deque<String> history = new ArrayDeque<>();

    World(Path home, long seedNumber, RandomGenerator random) {
        this.random = random;
        network = new Network(home.resolve("nodes"), seedNumber, MACHINES);
        publisher = new Publisher(network.addHub(), random);
        seed = new NodeFollower(Role.SEED, network.addHub(), publisher, tally, random);
        site = new NodeFollower(Role.SITE, network.add(true), publisher, tally, random);
        declared = new NodeFollower(Role.DECLARED_SITE, network.add(false), publisher, tally, random);
        folder = new FolderFollower(home.resolve("folder"), network.add(false), publisher, tally, random);
        followers = List.of(seed, site, declared, folder);
        twin = new Twin(network.add(false), site.machine);
        newcomers = new Newcomers(network.add(false), publisher, seed, followers, tally, random);
        site.machine.twin = Optional.of(twin.idle);
    }

    void begin() {
        newcomers.machine().stop();
        Published unrelated = publisher.publishUnrelated();
        publisher.publishRelease(true, false);
        twin.fetchPublicly(unrelated);
        List.of(seed, site, folder).forEach(it -> it.command(Options.DEFAULT));
        declared.command(new Options(LONG_DELAY, List.of(Published.KEY), false));
        round(false);
    }

    /** Has maintainers approve the running release, and all followers but the seed require them. */
    Maintainers requireApprovals() {
        Maintainers maintainers = publisher.appointMaintainers();
        Published running = publisher.label().orElseThrow();
        publisher.write(running, maintainers.approve(running));
        List<String> required = List.of(maintainers.policyName());
        List.of(site, folder).forEach(it -> it.command(new Options(FollowDelay.NONE, required, false)));
        declared.command(new Options(LONG_DELAY, required, false));
        round(false);
        return maintainers;
    }

    /** Skips idle time, and ends the troubles whose time is up. */
    void pass(long millis) {
        network.skip(millis);
        endings.passMillis(network.elapsedMillis() - endings.nowMillis());
    }

    /** Lets each follower read the label and work, and checks the invariants. */
    void round(boolean recheck) {
        for (Follower follower : followers) {
            try {
                follower.round(recheck);
            } catch (AssertionError e) {
                throw new AssertionError(follower.role + ": " + e.getMessage(), e);
            }
            follower.machine.duringFetch = Optional.empty();
        }
        twin.compare(Stream.of(site.oracle.running(), publisher.label())
                .flatMap(Optional::stream)
                .distinct()
                .toList());
        network.forgetEffects();
    }

    void apply(Event event) {
        Follower any = pick(followers);
        Follower commanded = pick(List.of(seed, site, folder));
        tally.count(event);
        note(event.name());
        switch (event) {
            case RELEASE -> publisher.publishRelease(true, false);
            case UNPROVED_RELEASE -> publisher.publishRelease(false, false);
            case BARE_ZIP_RELEASE -> publisher.publishRelease(true, true);
            case ROLLBACK -> publisher.rollBack();
            case ROLLBACK_DURING_FETCH -> {
                publisher.publishRelease(true, false);
                commanded.machine.duringFetch = Optional.of(() -> {
                    network.skip(2 * Intervals.MINUTE);
                    publisher.rollBack();
                });
            }
            case KILL_DURING_RELEASE -> {
                publisher.publishRelease(true, false);
                on(any).killInNextRound();
            }
            case LABEL_REMOVED -> {
                publisher.removeLabel();
                endWithin(Intervals.DAY, "the label is back", publisher::restoreLabel);
            }
            case KEY_REPLACED -> {
                if (publisher.replaceKey()) {
                    tally.count(Tally.Outcome.NEW_EPOCH);
                }
            }
            case PUBLISHER_LEAVES -> publisherLeavesFor(random.nextLong(Intervals.DAY, 6 * Intervals.DAY));
            case REQUIREMENT_ADDED -> command(commanded, List.of(Published.KEY), false);
            case REQUIREMENT_MISTYPED -> {
                command(commanded, List.of(Published.MISTYPED_KEY), false);
                endWithin(Intervals.DAY, "the requirement is corrected", () -> {
                    command(commanded, List.of(Published.KEY), false);
                    // A command begins its work at once, and so before the next event can replace it.
                    commanded.round(false);
                });
            }
            case REQUIREMENT_DROPPED -> command(commanded, List.of(), true);
            case COMMAND_REPEATED -> command(commanded, List.of(), false);
            case PROOF_REVOKED -> revoke(on(any));
            case RESTART -> on(any).restart();
            case NODE_FOR_ONE_COMMAND -> List.of(declared, site).forEach(NodeFollower::lendToOneCommand);
            case PARTITION -> {
                cutOff(on(any), true);
                endWithin(4 * Intervals.DAY, any.role + " is connected", () -> cutOff(any, false));
            }
            case SMALL_DISK -> shrinkDisk(on(any).machine);
            case TRAFFIC_LIMIT -> limitTraffic(on(any).machine);
            case FILE_EDITED -> {
                folder.editFile();
                endWithin(5 * Intervals.DAY, "the edited file is deleted", folder::deleteEditedFile);
            }
            case HOOK_FAILS -> {
                folder.letHookFail(true);
                endWithin(3 * Intervals.DAY, "the hook works", () -> folder.letHookFail(false));
            }
            case HOOK_EDITS_AND_FAILS -> {
                publisher.publishRelease(true, false);
                folder.letHookEdit();
                endWithin(6 * Intervals.DAY, "the edited file is deleted", folder::deleteEditedFile);
            }
            case OPERATOR_PINS -> pinRunningRelease(seed);
            case OPERATOR_READS -> readReleases(folder.machine);
        }
    }

    /** Restores the seed and the site from backups that lack their requirement, while the label names a release without a proof. */
    void restoreBeforeARequirement() {
        Options required = new Options(FollowDelay.NONE, List.of(Published.KEY), false);
        List<NodeFollower> restored = List.of(seed, site);
        restored.forEach(it -> it.command(required));
        round(false);
        restored.forEach(NodeFollower::restore);
        apply(Event.UNPROVED_RELEASE);
        round(false);
        restored.forEach(NodeFollower::restart);
        pass(Intervals.DAY);
        round(false);
        restored.forEach(it -> it.command(required));
        apply(Event.RELEASE);
        round(false);
    }

    void publisherLeavesFor(long millis) {
        publisher.leave();
        endAfter(millis, "the publisher is back", publisher::comeBack);
    }

    private void command(Follower follower, List<String> required, boolean drop) {
        Options options = new Options(follower.role == Role.SEED ? FollowDelay.NONE : pick(DELAYS), required, drop);
        note("  " + follower.role + " gets the delay " + options.delay().text());
        follower.command(options);
    }

    private static void revoke(Follower follower) {
        follower.oracle.running().ifPresent(release -> {
            follower.oracle.revoked(release);
            follower.machine.revoked.add(release.id());
        });
        follower.restart();
    }

    private void cutOff(Follower follower, boolean cut) {
        follower.machine.cutOff = cut;
        follower.machine.twin.ifPresent(it -> it.cutOff = cut);
        network.rewire();
        network.settle();
    }

    /** The disk then holds either two releases but not three, or one release but rarely two. */
    private void shrinkDisk(Machine machine) {
        machine.state.roomBytes = machine.keptBytes()
                + (random.nextBoolean() ? 2 * Published.MAX_BYTES : 2 * Published.MIN_BYTES + 1_000);
        endWithin(8 * Intervals.DAY, "a disk has room", () -> machine.state.roomBytes = Long.MAX_VALUE);
    }

    private void limitTraffic(Machine machine) {
        machine.trafficLeftBytes = random.nextBoolean() ? Published.MIN_BYTES / 2 : 600_000;
        endWithin(6 * Intervals.DAY, "a traffic period begins", () -> machine.trafficLeftBytes = Long.MAX_VALUE);
    }

    /** The operator moves her one pin to the running release. */
    private static void pinRunningRelease(Follower follower) {
        Machine machine = follower.machine;
        machine.kept.forEach(it -> machine.state.step(new StateInput.Pin(it.id(), false, _ -> true)));
        machine.kept.clear();
        follower.oracle.running().ifPresent(machine.kept::add);
        machine.kept.forEach(it -> machine.state.step(new StateInput.Pin(it.id(), true, _ -> true)));
        machine.network.settle();
    }

    private void readReleases(Machine machine) {
        for (Published release : publisher.held()) {
            machine.state.step(new StateInput.Fetch(release.id(), FetchOptions.DEFAULT, true, _ -> true));
            network.settle();
        }
    }

    private void endWithin(long maxMillis, String what, Runnable ending) {
        endAfter(random.nextLong(maxMillis), what, ending);
    }

    private void endAfter(long millis, String what, Runnable ending) {
        endings.afterMillis(millis, () -> {
            note(what);
            ending.run();
        });
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private Follower on(Follower follower) {
        note("  on " + follower.role);
        return follower;
    }

    void note(String what) {
        history.add(String.format(
                Locale.ROOT,
                "day %.2f, label at %s: %s",
                (double) network.elapsedMillis() / Intervals.DAY,
                publisher.label().map(Published::toString).orElse("nothing"),
                what));
        if (history.size() > 25) {
            history.remove();
        }
    }

    /** Returns the last events, for the message of a failure. */
    String history() {
        return String.join("\n", history);
    }

    @Override
    public void close() {
        folder.close();
    }
}
