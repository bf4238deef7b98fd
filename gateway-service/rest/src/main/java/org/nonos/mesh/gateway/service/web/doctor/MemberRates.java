package org.nonos.mesh.gateway.service.web.doctor;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.gateway.service.member.MemberService;
import org.nonos.mesh.protocol.identity.NodeId;

/** Measures how fast the linked members send, one after the other, and keeps the result for a few minutes. It is safe for all threads. */
final class MemberRates {
    private static final int MAX_MEMBERS = 16;

    /** No further member is asked after this time. The last one may take 8 s more. */
    private static final Duration MAX_TIME = Duration.ofSeconds(5);

    private static final Duration PAUSE = Duration.ofSeconds(30);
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

    /** Blocks. The members that answer soonest go first, so that a slow one cannot use up the time before there is anything to compare it with. */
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
        Map<NodeId, Integer> rates = new HashMap<>();
        long begunAtNanos = System.nanoTime();
        for (NodeId member : order) {
            boolean hasTime = System.nanoTime() - begunAtNanos < MAX_TIME.toNanos();
            rates.put(member, hasTime ? links.measureRate(member).join() : 0);
        }
        last = new Result(Map.copyOf(rates), System.nanoTime());
    }

    /** A member that has given no result has the rate 0. */
    Map<NodeId, Integer> recent() {
        Result result = last;
        return result.isYoungerThan(MAX_AGE) ? result.bytesPerSecond() : Map.of();
    }
}
