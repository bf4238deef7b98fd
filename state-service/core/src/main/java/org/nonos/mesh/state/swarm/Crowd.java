package org.nonos.mesh.state.swarm;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.state.message.StreamMessage.Need;
import org.nonos.mesh.state.message.StreamMessage.Role;
import org.nonos.mesh.state.message.SwarmCodec;
import org.nonos.mesh.state.message.SwarmOffer;

/** Tracks the fetches that ask this node for one capsule, and decides what each of them is offered. */
final class Crowd {

    static final int MAX_FETCHES = 1_024;

    /** A busy holder serves this many fetches at once. With more, every generation would take longer to reach its first taker. */
    static final int SLOTS = 8;

    /** A member has more slots than a fetch has legs, so that a fetch soon finds a free slot. */
    private static final int MEMBER_SLOTS = 12;

    /** A fetch loses its slot if it gets no shard for this long. */
    private static final long SLOT_MILLIS = 4_000;

    /** A member that was sent elsewhere keeps the holder busy for this long. */
    private static final long ABSENT_MILLIS = 5_000;

    /** A silent fetch is forgotten after this time, and so is the fact that this node was a member. */
    static final long MEMORY_MILLIS = 60_000;

    private static final long RATE_MILLIS = 1_000;

    private final Map<Long, Fetch> fetches = new BoundedMap<>(MAX_FETCHES);
    private final List<Fetch> slots = new ArrayList<>();
    private final MemberTable members;
    private SentGenerations sent = new SentGenerations();
    private long memberUntilMillis = Long.MIN_VALUE;
    private long rateUntilMillis = Long.MIN_VALUE;
    private int recentShards;
    private int peakShardsPerSecond;

    /** Describes one fetch of a far node, which may have several streams here. */
    static final class Fetch {
        private final long ticket;
        private Optional<SwarmOffer> offer = Optional.empty();
        private boolean aware;
        private int streams;
        private long heardAtMillis;
        private long slotUntilMillis;

        private Fetch(long ticket) {
            this.ticket = ticket;
        }
    }

    Crowd(MemberTable members) {
        this.members = members;
    }

    Fetch streamOpened(long ticket, long nowMillis) {
        fetches.values().removeIf(fetch -> nowMillis - fetch.heardAtMillis > MEMORY_MILLIS);
        if (fetches.isEmpty()) {
            sent = new SentGenerations();
            peakShardsPerSecond = 0;
        }
        Fetch fetch = fetches.computeIfAbsent(ticket, Fetch::new);
        sent.setCrowdSize(fetches.size());
        fetch.streams++;
        fetch.heardAtMillis = nowMillis;
        return fetch;
    }

    void streamEnded(Fetch fetch) {
        fetch.streams--;
        if (fetch.streams == 0 && fetch.offer.isEmpty()) {
            fetches.remove(fetch.ticket);
        }
    }

    void asked(Fetch fetch, Need need, long nowMillis) {
        fetch.aware |= need != Need.UNAWARE;
        fetch.heardAtMillis = nowMillis;
    }

    void joined(Fetch fetch, SwarmOffer offer) {
        fetch.offer = Optional.of(offer);
        members.add(offer);
    }

    MemberTable members() {
        return members;
    }

    /** This node has finished its own fetch. The other members still rely on it, so it declines nothing for a while. */
    void finishedAsMember(long nowMillis) {
        memberUntilMillis = nowMillis + MEMORY_MILLIS;
    }

    /** Returns the role in which a node that holds the whole capsule answers this fetch. */
    Role roleTowards(Fetch asker, long nowMillis) {
        if (fetches.values().stream()
                .noneMatch(other -> other.ticket != asker.ticket && mayShare(other, asker, nowMillis))) {
            return Role.HOLDER;
        }
        return nowMillis < memberUntilMillis ? Role.MEMBER : Role.BUSY_HOLDER;
    }

    /** A fetch that has not yet heard of the crowd may still join. A fetch that only reads does not wait for that. */
    private static boolean mayShare(Fetch other, Fetch asker, long nowMillis) {
        if (other.offer.isPresent()) {
            return other.streams > 0 || nowMillis - other.heardAtMillis < ABSENT_MILLIS;
        }
        return !other.aware && (!asker.aware || asker.offer.isPresent());
    }

    /** Gives the fetch a slot if one is free. A busy holder has slots only for fetches that have promised to share. */
    boolean admit(Fetch fetch, Role role, long nowMillis) {
        slots.removeIf(other -> other.streams == 0 || nowMillis >= other.slotUntilMillis);
        boolean hasRoom = role == Role.BUSY_HOLDER
                ? slots.size() < SLOTS && fetch.offer.isPresent()
                : slots.size() < MEMBER_SLOTS;
        if (hasRoom && !slots.contains(fetch)) {
            slots.add(fetch);
            fetch.slotUntilMillis = nowMillis + SLOT_MILLIS;
        }
        return slots.contains(fetch);
    }

    /** Returns the generations of a range that a busy holder offers to a fetch that has a slot. */
    BitSet offered(Fetch fetch, Need need, int from, int to, long nowMillis) {
        return sent.allowed(fetch.ticket, need, from, to, nowMillis);
    }

    /** Decides on a request for a shard, and records the shard if it is to be sent. */
    boolean serves(Fetch fetch, Role role, Need need, int generation, long nowMillis) {
        fetch.heardAtMillis = nowMillis;
        boolean rationed = role == Role.BUSY_HOLDER && need != Need.EVERYTHING;
        if (rationed && (need == Need.UNAWARE || !sent.allows(fetch.ticket, need, generation, nowMillis))) {
            return false;
        }
        if (rationed || (role == Role.HOLDER && (!fetch.aware || fetch.offer.isPresent()))) {
            sent.sending(fetch.ticket, generation, nowMillis);
        }
        fetch.slotUntilMillis = nowMillis + SLOT_MILLIS;
        return true;
    }

    /** Counts a request that was made because an earlier shard had arrived. Such requests show the rate of the uplink. */
    void measure(long nowMillis) {
        if (nowMillis >= rateUntilMillis) {
            rateUntilMillis = nowMillis + RATE_MILLIS;
            recentShards = 0;
        }
        recentShards++;
        peakShardsPerSecond = Math.max(peakShardsPerSecond, recentShards);
    }

    /** Returns the rate that each fetch would get if all of them asked this node for everything. */
    int fairShardsPerSecond() {
        return Math.min(SwarmCodec.MAX_SHARDS_PER_SECOND, peakShardsPerSecond / Math.max(1, fetches.size()));
    }

    /** The fetches that get new generations from a busy holder are referred to each other first. */
    List<byte[]> referrals(Fetch asker, Role role, long wallMillis) {
        List<Fetch> first = new ArrayList<>(role == Role.BUSY_HOLDER && slots.contains(asker) ? slots : List.of());
        // Each fetch begins with its successor, so that together they form a ring and nobody is left out.
        Collections.rotate(first, -first.indexOf(asker));
        Set<NodeId> named = new HashSet<>();
        asker.offer.ifPresent(own -> named.add(own.member()));
        return Stream.concat(
                        first.stream().flatMap(fetch -> fetch.offer.stream()), members.shuffled(wallMillis).stream())
                .filter(offer -> named.add(offer.member()))
                .limit(SwarmCodec.MAX_REFERRALS)
                .map(SwarmOffer::encode)
                .toList();
    }
}
