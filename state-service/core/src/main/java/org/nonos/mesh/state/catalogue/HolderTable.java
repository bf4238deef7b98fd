package org.nonos.mesh.state.catalogue;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.api.Limits;

/**
 * Who offers which capsule: the newest offer of each holder. Of a capsule with more holders than are kept, established ones
 * have up to half of the places. Of the rest, half are those
 * whose offers end last and half are drawn anew each day. In all, the
 * capsule with most offers gives way first, its offer that ends first. The last offer of a capsule whose manifest is known
 * stays when it is over: it says until when the capsule was offered. A withdrawal takes the place of the offer that it takes back,
 * and is the first to be evicted.
 */
public final class HolderTable {

    /** Of all places, this part is for capsules whose manifest is not known, or not yet. */
    private static final int EARLY_SHARE = 16;

    private static final Comparator<Holder> FIRST_TO_END =
            Comparator.comparingLong(Holder::untilCycle).thenComparing(Holder::holder);

    private final int most;
    private final int mostPerCapsule;
    private final long cyclesPerDay;
    private final EstablishedNodes established;
    private final Map<Bytes32, TreeMap<NodeId, Holder>> byCapsule = new HashMap<>();
    private final FairShare<Bytes32, Holder> share = new FairShare<>(FIRST_TO_END);

    /** Capsules with offers and without a manifest, the longest known first. */
    private final Set<Bytes32> early = new LinkedHashSet<>();

    /** All offers but those that are over and stay as the last of their capsule. */
    private final TreeSet<Holder> ending = new TreeSet<>(FIRST_TO_END.thenComparing(Holder::capsuleId));

    /** Each offer of a crowd is compared with the same kept offers, so their hashes are cached. */
    private final Map<Draw, Bytes32> draws;

    private long lastOffersLost;

    private record Draw(Bytes32 capsuleId, NodeId holder, long day) {}

    HolderTable(Limits limits, long cyclesPerDay, EstablishedNodes established) {
        this.established = established;
        this.most = limits.maxHolders();
        this.mostPerCapsule = limits.maxHoldersPerCapsule();
        this.cyclesPerDay = cyclesPerDay;
        this.draws = new BoundedMap<>(4 * mostPerCapsule);
    }

    /**
     * Of one holder's offers for a capsule the one that ends last counts.
     *
     * @param isCapsuleKnown whether the manifest is
     */
    Outcome add(Holder offer, boolean isCapsuleKnown, long cycle, List<Write> writes) {
        Bytes32 capsuleId = offer.capsuleId();
        TreeMap<NodeId, Holder> offers = byCapsule.computeIfAbsent(capsuleId, _ -> new TreeMap<>());
        Holder known = offers.get(offer.holder());
        if (known != null && known.untilCycle() >= offer.untilCycle()) {
            return Outcome.KNOWN;
        }
        if (known != null) {
            share.remove(capsuleId, known);
            ending.remove(known);
        }
        offers.put(offer.holder(), offer);
        share.add(capsuleId, offer);
        ending.addAll(offers.values());
        writes.add(Tables.holder(offer));
        if (!isCapsuleKnown) {
            early.add(capsuleId);
        }
        makeRoom(offers, cycle, writes);
        return offer.equals(offers.get(offer.holder())) ? Outcome.NEW : Outcome.GIVES_WAY;
    }

    private void makeRoom(Map<NodeId, Holder> offers, long cycle, List<Write> writes) {
        if (offers.size() > mostPerCapsule) {
            remove(oneTooMany(offers.values(), cycle), writes);
        }
        while (early.size() > Math.max(1, most / EARLY_SHARE)) {
            List.copyOf(of(early.iterator().next())).forEach(offer -> remove(offer, writes));
        }
        if (share.size() > most) {
            Holder next = share.next();
            if (next != null) {
                remove(next, writes);
            }
        }
    }

    private Holder oneTooMany(Collection<Holder> offers, long cycle) {
        Optional<Holder> withdrawal =
                offers.stream().filter(Holder::isWithdrawal).min(FIRST_TO_END);
        if (withdrawal.isPresent()) {
            return withdrawal.get();
        }
        long day = cycle / cyclesPerDay;
        Comparator<Holder> byDraw = Comparator.comparing(offer ->
                draws.computeIfAbsent(new Draw(offer.capsuleId(), offer.holder(), day), _ -> draw(offer, day)));
        List<NodeId> reserved = established
                .among(offers.stream().sorted(byDraw).map(Holder::holder).toList())
                .stream()
                .limit(mostPerCapsule / 2)
                .toList();
        return offers.stream()
                .filter(offer -> !reserved.contains(offer.holder()))
                .sorted(FIRST_TO_END.reversed())
                .skip((mostPerCapsule - reserved.size() + 1) / 2)
                .max(byDraw)
                .orElseThrow();
    }

    /** The same everywhere, so generated keys can win it; they cannot win the places of established holders. */
    static Bytes32 draw(Holder offer, long day) {
        return Hashes.domain(
                "holder-draw",
                offer.capsuleId().toArray(),
                offer.holder().key().toArray(),
                new ByteWriter(8).u63(day).toArray());
    }

    private void remove(Holder offer, List<Write> writes) {
        Bytes32 capsuleId = offer.capsuleId();
        TreeMap<NodeId, Holder> offers = byCapsule.get(capsuleId);
        if (offers == null || !offers.remove(offer.holder(), offer)) {
            return;
        }
        if (offers.isEmpty()) {
            byCapsule.remove(capsuleId);
            lastOffersLost += early.remove(capsuleId) ? 0 : 1;
        }
        share.remove(capsuleId, offer);
        ending.remove(offer);
        writes.add(Tables.noHolder(offer));
    }

    /** The capsule's manifest has become known, or is known no more. */
    void manifestKnown(Bytes32 capsuleId, boolean isKnown) {
        if (isKnown) {
            early.remove(capsuleId);
        } else if (byCapsule.containsKey(capsuleId)) {
            ending.addAll(of(capsuleId));
            early.add(capsuleId);
        }
    }

    void expire(long currentCycle, List<Write> writes) {
        while (!ending.isEmpty() && ending.first().untilCycle() < currentCycle) {
            Holder offer = ending.removeFirst();
            if (early.contains(offer.capsuleId()) || !offer.equals(last(offer.capsuleId()))) {
                remove(offer, writes);
            }
        }
    }

    /** How often the only offer of a known capsule has given way. */
    long lastOffersLost() {
        return lastOffersLost;
    }

    private Holder last(Bytes32 capsuleId) {
        return of(capsuleId).stream().max(FIRST_TO_END).orElseThrow();
    }

    /** The last cycle in which anybody offers the capsule, or did; 0 when nobody is known to have. */
    long offeredUntil(Bytes32 capsuleId) {
        return of(capsuleId).stream().mapToLong(Holder::untilCycle).max().orElse(0);
    }

    public List<NodeId> offering(Bytes32 capsuleId, long cycle) {
        return of(capsuleId).stream()
                .filter(offer -> offer.untilCycle() >= cycle && !offer.isWithdrawal())
                .map(Holder::holder)
                .toList();
    }

    /** The holder's last word on the capsule: an offer, which may be over, or a withdrawal. */
    public Optional<Holder> latest(Bytes32 capsuleId, NodeId holder) {
        return Optional.ofNullable(byCapsule.get(capsuleId)).map(offers -> offers.get(holder));
    }

    /** With withdrawals; the last one may be over. */
    public Collection<Holder> of(Bytes32 capsuleId) {
        TreeMap<NodeId, Holder> offers = byCapsule.get(capsuleId);
        return offers == null ? List.of() : offers.values();
    }

    int size() {
        return share.size();
    }
}
