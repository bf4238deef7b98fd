package org.nonos.mesh.routing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.bound.TokenBucket;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.topology.RollLine;
import org.nonos.mesh.routing.topology.AddressGroup;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;
import org.nonos.mesh.routing.topology.Roll;
import org.nonos.mesh.routing.topology.Subnet;

/**
 * Has the gateway check that the address of a line proves its signer's key. Sources take turns: the roll, the daily rechecks, and the
 * peers of each network. Circuits have no part in it, so checks reveal no path. Bounds: docs/spec/routing.md.
 */
final class AddressChecker {
    private static final int MAX_RUNNING = 8;
    private static final int CHECKS_PER_SECOND = 4;
    private static final int CHECK_BURST = 64;

    /** The gateway answers sooner, unless it is down. */
    private static final long TIMEOUT_MILLIS = 30_000;

    private static final long SCAN_MILLIS = 600_000;
    private static final long LISTED_BACKOFF_MILLIS = 3_600_000;
    private static final long RECOMMENDED_BACKOFF_MILLIS = 600_000;

    /** As many as can fail within the longer backoff. */
    private static final int MAX_BACKOFFS = 16_384;

    private static final int MAX_PEER_QUEUES = 256;

    /** What a full roll takes at the rate above. */
    private static final long MAX_FIRST_ROUND_MILLIS = 1_200_000;

    private final Roll roll;
    private final Nodes nodes;
    private final RandomGenerator random;
    private final CheckQueue listed = new CheckQueue(LISTED_BACKOFF_MILLIS);
    private final CheckQueue rechecks = new CheckQueue(0);
    private final Map<Optional<Subnet>, CheckQueue> recommended = new BoundedMap<>(MAX_PEER_QUEUES);
    private final Map<Optional<AddressGroup>, Check> running = new LinkedHashMap<>();
    private final Map<Backoff, Long> retryAtMillis = new NewestMap<>(MAX_BACKOFFS);
    private final TokenBucket rate = new TokenBucket(CHECKS_PER_SECOND, CHECK_BURST, Long.MIN_VALUE / 2);
    private long scanAtMillis = Long.MIN_VALUE;
    private long firstRoundEndMillis = Long.MAX_VALUE;
    private long dueAtMillis = Long.MAX_VALUE;

    private record Check(RollLine line, CheckQueue source, long deadlineMillis) {}
    /** One for each kind of source, or forged lines in gossip could keep a recommended neighbour of theirs from being checked. */
    private record Backoff(Optional<AddressGroup> group, long millis) {
        Backoff(RollLine line, CheckQueue source) {
            this(AddressGroup.of(line.endpoint()), source.backoffMillis());
        }
    }

    AddressChecker(Roll roll, Nodes nodes, RandomGenerator random) {
        this.roll = roll;
        this.nodes = nodes;
        this.random = random;
    }

    /** The roll has taken it. */
    void listed(RollLine line, long nowMillis) {
        if (roll.wantsCheck(line, nowMillis)) {
            listed.offer(line, roll.size());
        }
    }

    /** Its signature is verified when its turn comes. */
    void recommended(Relay peer, RollLine line, int maxQueued, long nowMillis) {
        if (roll.wantsCheck(line, nowMillis)) {
            recommended
                    .computeIfAbsent(peer.subnet(), _ -> new CheckQueue(RECOMMENDED_BACKOFF_MILLIS))
                    .offer(line, maxQueued);
        }
    }

    /** Begins as many checks as the bounds allow. */
    void work(Clocks clocks, Effects<RoutingEffect> out) {
        long steadyMillis = clocks.steadyMillis();
        Predicate<Check> unanswered = check -> steadyMillis >= check.deadlineMillis();
        running.values().stream().filter(unanswered).forEach(check -> backOff(check, steadyMillis));
        running.values().removeIf(unanswered);
        if (steadyMillis >= scanAtMillis) {
            scanAtMillis = steadyMillis + SCAN_MILLIS;
            scan(clocks.wallMillis());
        }
        List<CheckQueue> sources = Stream.concat(Stream.of(listed, rechecks), recommended.values().stream())
                .filter(source -> source.size() > 0)
                .collect(Collectors.toCollection(ArrayList::new));
        while (!sources.isEmpty() && running.size() < MAX_RUNNING && rate.has(steadyMillis)) {
            int drawn = random.nextInt(sources.size());
            if (!begin(sources.get(drawn), clocks, out)) {
                sources.remove(drawn);
            }
        }
        dueAtMillis = sources.isEmpty() || running.size() == MAX_RUNNING ? Long.MAX_VALUE : steadyMillis + 1_000;
        firstRoundEndMillis = Math.min(firstRoundEndMillis, steadyMillis + MAX_FIRST_ROUND_MILLIS);
        if ((sources.isEmpty() && running.isEmpty()) || steadyMillis >= firstRoundEndMillis) {
            nodes.firstChecksDone();
        }
    }

    private void scan(long nowMillis) {
        List<RollLine> due = roll.lines()
                .filter(line -> roll.wantsCheck(line, nowMillis))
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(due, random);
        listed.clear();
        rechecks.clear();
        due.forEach(line -> (roll.isProven(line) ? rechecks : listed).offer(line, due.size()));
    }

    private boolean begin(CheckQueue source, Clocks clocks, Effects<RoutingEffect> out) {
        long steadyMillis = clocks.steadyMillis();
        Optional<RollLine> next = source.take(
                line -> roll.wantsCheck(line, clocks.wallMillis())
                        && steadyMillis >= retryAtMillis.getOrDefault(new Backoff(line, source), Long.MIN_VALUE),
                line -> !running.containsKey(AddressGroup.of(line.endpoint())),
                steadyMillis);
        next.filter(line -> RollLine.decode(line.encode()).isOk()).ifPresent(line -> {
            rate.take(steadyMillis);

            running.put(AddressGroup.of(line.endpoint()), new Check(line, source, steadyMillis + TIMEOUT_MILLIS));
            out.add(new RoutingEffect.CheckAddress(line.node(), line.endpoint()));
        });
        return next.isPresent();
    }

    /** Returns the line if it is proven now and was not before. */
    Optional<RollLine> checked(RoutingInput.AddressChecked result, Clocks clocks, Effects<RoutingEffect> out) {
        Optional<AddressGroup> group = AddressGroup.of(result.endpoint());
        Check check = running.get(group);
        if (check == null
                || !check.line().node().equals(result.node())
                || !check.line().endpoint().equals(result.endpoint())) {
            return Optional.empty();
        }
        running.remove(group);
        if (result.proven()) {
            check.source().passed();
            return Optional.of(check.line()).filter(line -> roll.passedCheck(line, clocks.wallMillis()));
        }
        backOff(check, clocks.steadyMillis());
        roll.failedCheck(check.line());
        out.add(new RoutingEffect.Refused("address-unproven"));
        return Optional.empty();
    }

    private void backOff(Check check, long steadyMillis) {
        retryAtMillis.put(
                new Backoff(check.line(), check.source()),
                steadyMillis + check.source().backoffMillis());
    }

    long dueAtMillis() {
        return dueAtMillis;
    }
}
