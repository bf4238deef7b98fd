package org.nonos.mesh.tests.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.rollout.follow.FollowDelay;
import org.nonos.mesh.zone.ZoneVersion;

/**
 * Says what one follower may run and what it must run. It knows only what the operator has asked and what the follower's lookups have
 * returned, and it uses none of the product's rules.
 */
final class Oracle {
    private static final long FRESH_MILLIS = 30 * Intervals.SECOND;

    /** A killed node repeats its lookup, and its delay then begins a little later. */
    private static final long SLACK_MILLIS = 10 * Intervals.MINUTE;

    /**
     * A release that the label has named since the running one. Its delay ends between the two times.
     *
     * @param owed is false if the label has since gone back to another release; the follower may then skip this one
     */
    private record Waiting(Published release, long earliestMillis, long latestMillis, boolean owed) {}

    private final Network network;
    private final Tally tally;
    private final List<Waiting> waiting = new ArrayList<>();
    private final Set<Published> revoked = new HashSet<>();
    private final Map<Published, Integer> approvedUnder = new HashMap<>();
    private final Map<Published, Integer> namedUnder = new HashMap<>();
    private Optional<Maintainers.Decision> latestDecision = Optional.empty();
    private List<String> required = List.of();
    private FollowDelay delay = FollowDelay.NONE;
    private Optional<Published> running = Optional.empty();
    private Optional<Published> previous = Optional.empty();
    private Optional<Published> label = Optional.empty();
    private ZoneVersion version = ZoneVersion.FIRST;
    private int highestNumber = -1;
    private long lookedUpAtMillis;
    private long changedAtMillis;

    Oracle(Network network, Tally tally) {
        this.network = network;
        this.tally = tally;
    }

    /** A requirement stays until the operator names another or drops it. A shorter delay also applies to what is waiting. */
    void asked(Options options) {
        if (options.dropRequirement() || !options.required().isEmpty()) {
            required = options.required();
        }
        delay = options.delay();
        changedAtMillis = network.nowMillis();
        long endMillis = network.nowMillis() + delay.maxMillis();
        waiting.replaceAll(it -> new Waiting(
                it.release(),
                Math.min(it.earliestMillis(), endMillis),
                Math.min(it.latestMillis(), endMillis),
                it.owed()));
    }

    void revoked(Published release) {
        revoked.add(release);
        changedAtMillis = network.nowMillis();
    }

    /** A release is approved if the maintainers' latest known decision was for it when the label last named it, and until they are replaced. */
    void sawApproval(Optional<Maintainers.Decision> shown) {
        latestDecision = Stream.concat(latestDecision.stream(), shown.stream())
                .max(Comparator.comparingInt(Maintainers.Decision::number));
        label.ifPresent(approvedUnder::remove);
        latestDecision.ifPresent(latest -> {
            label.ifPresent(it -> namedUnder.put(it, latest.policy()));
            waiting.replaceAll(
                    it -> namedUnder.getOrDefault(it.release(), latest.policy()) < latest.policy() && needsApprovals()
                            ? new Waiting(it.release(), it.earliestMillis(), it.latestMillis(), false)
                            : it);
            approvedUnder.values().removeIf(it -> it < latest.policy());
            label.filter(latest.release()::equals).ifPresent(it -> approvedUnder.put(it, latest.policy()));
        });
    }

    private boolean needsApprovals() {
        return required.stream().anyMatch(it -> it.startsWith("approved:"));
    }

    boolean meets(Published release) {
        if (needsApprovals()) {
            return running.equals(Optional.of(release)) || approvedUnder.containsKey(release);
        }
        return required.isEmpty()
                || (required.contains(Published.KEY) && release.proved() && !revoked.contains(release));
    }

    /** @param connected whether the node could reach others; if not, only a version that is new to it counts as a lookup */
    void saw(ZoneVersion seen, Optional<Published> named, boolean connected) {
        if (connected || !seen.equals(version)) {
            lookedUpAtMillis = network.nowMillis();
        }
        int before = waiting.size();
        if (seen.epoch() != version.epoch()) {
            waiting.removeIf(it -> !named.equals(Optional.of(it.release())));
        }
        if (named.isEmpty() || named.equals(running)) {
            waiting.clear();
        }
        named.ifPresent(release -> waiting.removeIf(it -> it.release().number() > release.number()));
        if (waiting.size() < before) {
            tally.count(Tally.Outcome.TAKEN_BACK);
        }
        if (!named.equals(label)) {
            changedAtMillis = network.nowMillis();
            named.filter(_ -> !named.equals(running)).ifPresent(this::beginDelay);
        }
        version = seen;
        label = named;
    }

    private void beginDelay(Published release) {
        long nowMillis = network.nowMillis();
        long earliestMillis = previous.equals(Optional.of(release))
                ? nowMillis
                : find(release).map(Waiting::earliestMillis).orElse(Long.MAX_VALUE);
        waiting.removeIf(it -> it.release().equals(release));
        if (release.number() <= highestNumber) {
            waiting.replaceAll(it -> new Waiting(it.release(), it.earliestMillis(), it.latestMillis(), false));
        }
        highestNumber = Math.max(highestNumber, release.number());
        waiting.add(new Waiting(
                release, Math.min(earliestMillis, nowMillis + delay.minMillis()), nowMillis + delay.maxMillis(), true));
    }

    /** Checks that the follower may run this release now, and returns whether that is a switch. */
    boolean runs(Published release) {
        assertThat(meets(release))
                .as("%s meets the requirement %s", release, required)
                .isTrue();
        if (running.equals(Optional.of(release))) {
            return false;
        }
        Waiting entry = find(release)
                .orElseThrow(() -> new AssertionError(release + " runs although it was taken back or skipped"));
        boolean named = label.equals(Optional.of(release));
        if (!named || acceptable().isPresent()) {
            assertThat(entry.earliestMillis())
                    .as("%s has outlasted its delay", release)
                    .isLessThanOrEqualTo(network.nowMillis());
        }
        assertThat(network.nowMillis() - lookedUpAtMillis)
                .as("the age of the lookup before the switch to %s", release)
                .isLessThanOrEqualTo(FRESH_MILLIS);
        if (!named) {
            tally.count(Tally.Outcome.TOOK_SUPERSEDED);
        }
        waiting.subList(0, waiting.indexOf(entry) + 1).clear();
        previous = running;
        running = Optional.of(release);
        return true;
    }

    /** Takes a switch back. The failed release is due again at once, unless the label has left it for an older one. */
    void wentBackTo(Published restored) {
        Published failed = running.orElseThrow();
        waiting.addFirst(new Waiting(failed, network.nowMillis(), network.nowMillis(), true));
        if (label.equals(Optional.of(restored))) {
            waiting.clear();
        }
        running = Optional.of(restored);
        previous = Optional.empty();
    }

    private Optional<Waiting> find(Published release) {
        return waiting.stream().filter(it -> it.release().equals(release)).findFirst();
    }

    /** Returns the release to which the follower has last switched. */
    Optional<Published> running() {
        return running;
    }

    /** Returns the running release if it meets the requirement. */
    Optional<Published> acceptable() {
        return running.filter(this::meets);
    }

    Optional<Published> label() {
        return label;
    }

    /** Returns for how long a switch has been due, or nothing if none is. */
    OptionalLong overdueMillis() {
        if (acceptable().isEmpty()) {
            return waiting.isEmpty() ? OptionalLong.empty() : OptionalLong.of(network.nowMillis() - changedAtMillis);
        }
        return waiting.stream()
                .filter(this::isDue)
                .mapToLong(it -> network.nowMillis() - it.latestMillis() - SLACK_MILLIS)
                .max();
    }

    /** Returns the releases of which the follower must be working on one, if a switch is due. */
    List<Published> candidates() {
        if (acceptable().isEmpty()) {
            return label.stream().toList();
        }
        List<Published> candidates = new ArrayList<>();
        for (Waiting entry : waiting.reversed()) {
            if (entry.earliestMillis() <= network.nowMillis()) {
                candidates.add(entry.release());
            }
            if (isDue(entry)) {
                break;
            }
        }
        return List.copyOf(candidates);
    }

    private boolean isDue(Waiting entry) {
        return entry.owed() && entry.latestMillis() <= network.nowMillis();
    }
}
