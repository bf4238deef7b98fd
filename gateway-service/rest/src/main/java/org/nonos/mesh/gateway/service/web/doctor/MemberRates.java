package org.nonos.mesh.gateway.service.web.doctor;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.nonos.mesh.gateway.link.RateProbe;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.gateway.service.member.MemberService;
import org.nonos.mesh.protocol.identity.NodeId;

/** Measures how fast the linked members send, and keeps the result for a few minutes. It is safe for all threads. */
final class MemberRates {
    private static final int MAX_MEMBERS = 16;

    /** The next member is asked after this time at the latest. One that needs longer takes little of this node's line. */
    private static final Duration TURN = Duration.ofSeconds(1);

    /** No further member is asked after this time. The last one may take 8 s more. */
    private static final Duration MAX_TIME = Duration.ofSeconds(5);

    private static final Duration PAUSE = Duration.ofMillis(RateProbe.MEMBER_GAP_MILLIS);
    private static final Duration MAX_AGE = Duration.ofMinutes(5);

    private record Result(Map<NodeId, Integer> bytesPerSecond, long atNanos) {
        boolean isYoungerThan(Duration age) {
            return System.nanoTime() - atNanos < age.toNanos();
        }
    }

    private final Links links;
    private final MemberService members;
    private volatile Result last = new Result(Map.of(), 0);

    MemberRates(Links links, MemberService members) {
        this.links = links;
        this.members = members;
    }

    /** Blocks. The members that answer soonest go first. */
    synchronized void measure(Map<NodeId, Integer> roundTripMillis) {
        if (last.bytesPerSecond().values().stream().anyMatch(rate -> rate > 0) && last.isYoungerThan(PAUSE)) {
            return;
        }
        List<NodeId> order = roundTripMillis.entrySet().stream()
                .filter(it -> members.find(it.getKey()).isPresent())
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .limit(MAX_MEMBERS)
                .toList();
        last = new Result(inTurns(order, links::measureRate), System.nanoTime());
    }

    static Map<NodeId, Integer> inTurns(List<NodeId> members, Function<NodeId, CompletableFuture<Integer>> measure) {
        Map<NodeId, CompletableFuture<Integer>> rates = new HashMap<>();
        long begunAtNanos = System.nanoTime();
        for (NodeId member : members) {
            CompletableFuture<Integer> rate = System.nanoTime() - begunAtNanos < MAX_TIME.toNanos()
                    ? measure.apply(member)
                    : CompletableFuture.completedFuture(0);
            rates.put(member, rate);
            rate.copy()
                    .completeOnTimeout(0, TURN.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
        return members.stream()
                .collect(Collectors.toUnmodifiableMap(
                        it -> it, it -> Objects.requireNonNull(rates.get(it)).join()));
    }

    /** A member that has given no result has the rate 0. */
    Map<NodeId, Integer> recent() {
        Result result = last;
        return result.isYoungerThan(MAX_AGE) ? result.bytesPerSecond() : Map.of();
    }
}
