package org.nonos.mesh.state.catalogue;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Who offers which capsule: the newest offer of each holder. Of a capsule with more holders than are kept, established ones have up to half
 * of the places. Of the rest, half are those whose offers end last and half are drawn anew each day. When the whole table is full, the
 * capsule with most offers loses the one that ends first, a stranger's before an established holder's.
 *
 * <p>The last offer of a capsule whose manifest is known stays when it is over, because it says until when the capsule was offered. A
 * withdrawal takes the place of the offer that it takes back, and is the first to be evicted.
 */
public final class HolderTable {

    /** Of all places, this part is for capsules whose manifest is not known, or not yet. */
    private static final int EARLY_SHARE = 16;

    private static final int MAX_CACHED = 256;

    private record Draw(Bytes32 capsuleId, NodeId holder, long day) {}

    private final int max;
    private final int maxPerCapsule;
    private final long cyclesPerDay;
    private final EstablishedNodes established;
    private final Consumer<Bytes32> shortened;
    private final RowTables rows;
    private final Map<Bytes32, CapsuleOffers> cache = new BoundedMap<>(MAX_CACHED);
    private final StoredCount size;
    private final KeyTable early;
    private long lastEarlyNumber;

    /** Each offer of a crowd is compared with the same kept offers, so their hashes are cached. */
    private final Map<Draw, Bytes32> draws;

    /** @param shortened is told of each capsule whose longest offer has been evicted */
    HolderTable(
            int max,
            int maxPerCapsule,
            long cyclesPerDay,
            EstablishedNodes established,
            RowTables rows,
            Consumer<Bytes32> shortened) {
        this.max = max;
        this.maxPerCapsule = maxPerCapsule;
        this.cyclesPerDay = cyclesPerDay;
        this.established = established;
        this.shortened = shortened;
        this.rows = rows;
        this.size = new StoredCount(rows, "holders");
        this.early = new KeyTable(rows, CatalogueTables.EARLY_OFFERS);
        this.draws = new BoundedMap<>(4 * maxPerCapsule);
    }

    private CapsuleOffers read(Bytes32 capsuleId) {
        return size.get() == 0
                ? CapsuleOffers.NONE
                : cache.computeIfAbsent(
                        capsuleId,
                        id -> rows.get(CatalogueTables.HOLDERS, id.toArray())
                                .map(CapsuleOffers::decode)
                                .orElse(CapsuleOffers.NONE));
    }

    /** Replaces the capsule's row, and its rows in the indexes. */
    private void write(Bytes32 capsuleId, CapsuleOffers now) {
        CapsuleOffers before = read(capsuleId);
        indexRows(capsuleId, before).forEach(row -> rows.delete(row.table(), row.key()));
        indexRows(capsuleId, now).forEach(rows::write);
        if (before.isEarly()) {
            early.remove(RecordKey.numbered(before.earlyNumber(), capsuleId));
        }
        if (now.isEarly()) {
            early.add(RecordKey.numbered(now.earlyNumber(), capsuleId));
        }
        if (now.offers().isEmpty()) {
            rows.delete(CatalogueTables.HOLDERS, capsuleId.toArray());
        } else {
            rows.put(CatalogueTables.HOLDERS, capsuleId.toArray(), now.encode());
        }
        cache.put(capsuleId, now);
        size.add(now.offers().size() - before.offers().size());
        if (now.offeredUntil() < before.offeredUntil() && !before.isEarly()) {
            shortened.accept(capsuleId);
        }
    }

    /** The usual capsule, which has one offer and a manifest, needs none of these rows. */
    private static List<Write> indexRows(Bytes32 capsuleId, CapsuleOffers row) {
        List<Write> index = new ArrayList<>();
        row.expiring().stream()
                .findFirst()
                .ifPresent(first -> index.add(Write.put(
                        CatalogueTables.OFFER_BY_END, RecordKey.numbered(first.untilCycle(), capsuleId), new byte[0])));
        if (row.offers().size() > 1) {
            index.add(Write.put(
                    CatalogueTables.OFFER_BY_CROWD,
                    RecordKey.largestFirst(row.offers().size(), capsuleId),
                    new byte[0]));
        }
        return index;
    }

    /**
     * Of one holder's offers for a capsule, the one that ends last counts.
     *
     * @param isCapsuleKnown says whether the manifest is known
     */
    Outcome add(Holder offer, boolean isCapsuleKnown, long cycle) {
        Bytes32 capsuleId = offer.capsuleId();
        CapsuleOffers before = read(capsuleId);
        if (before.of(offer.holder())
                .filter(known -> known.untilCycle() >= offer.untilCycle())
                .isPresent()) {
            return Outcome.KNOWN;
        }
        CapsuleOffers now = before.with(offer);
        if (!isCapsuleKnown && !before.isEarly()) {
            now = new CapsuleOffers(nextEarlyNumber(), now.offers());
        }
        while (now.offers().size() > maxPerCapsule) {
            now = now.without(List.of(oneTooMany(now.offers(), cycle)));
        }
        if (!now.equals(before)) {
            write(capsuleId, now);
            evictOne();
        }
        return of(capsuleId).contains(offer) ? Outcome.NEW : Outcome.GIVES_WAY;
    }

    /** The numbers continue those of the last run, whose highest is found once. */
    private long nextEarlyNumber() {
        if (lastEarlyNumber == 0) {
            lastEarlyNumber = early.after(new byte[0])
                    .mapToLong(key -> RecordKey.longAt(key, 0))
                    .max()
                    .orElse(0);
        }
        return ++lastEarlyNumber;
    }

    /** Evicts something if the table is over one of its limits, and returns whether it did. */
    private boolean evictOne() {
        if (early.size() > Math.max(1, max / EARLY_SHARE)) {
            early.after(new byte[0]).findFirst().ifPresent(key -> {
                write(RecordKey.lastId(key), CapsuleOffers.NONE);
                early.remove(key);
            });
            return true;
        }
        Optional<Bytes32> largest = size.get() <= max
                ? Optional.empty()
                : rows.all(CatalogueTables.OFFER_BY_CROWD)
                        .map(row -> RecordKey.groupOfLargestFirst(row.key()))
                        .filter(capsuleId -> !of(capsuleId).isEmpty())
                        .findFirst()
                        .or(() -> rows.all(CatalogueTables.HOLDERS)
                                .map(row -> Bytes32.of(row.key()))
                                .findFirst());
        largest.ifPresent(capsuleId -> {
            CapsuleOffers row = read(capsuleId);
            write(
                    capsuleId,
                    row.without(row.offers().stream()
                            .sorted(Comparator.comparing((Holder offer) -> established.hasStanding(offer.holder()))
                                    .thenComparing(CapsuleOffers.FIRST_TO_END))
                            .limit(1)
                            .toList()));
        });
        return largest.isPresent();
    }

    private Holder oneTooMany(Collection<Holder> offers, long cycle) {
        Optional<Holder> withdrawal =
                offers.stream().filter(Holder::isWithdrawal).min(CapsuleOffers.FIRST_TO_END);
        if (withdrawal.isPresent()) {
            return withdrawal.get();
        }
        long day = cycle / cyclesPerDay;
        Comparator<Holder> byDraw = Comparator.comparing(offer ->
                draws.computeIfAbsent(new Draw(offer.capsuleId(), offer.holder(), day), _ -> draw(offer, day)));
        List<NodeId> reserved = established
                .among(offers.stream().sorted(byDraw).map(Holder::holder).toList())
                .stream()
                .limit(maxPerCapsule / 2)
                .toList();
        return offers.stream()
                .filter(offer -> !reserved.contains(offer.holder()))
                .sorted(CapsuleOffers.FIRST_TO_END.reversed())
                .skip((maxPerCapsule - reserved.size() + 1) / 2)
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

    /** The capsule's manifest has become known, or is known no more. */
    void manifestKnown(Bytes32 capsuleId, boolean isKnown) {
        CapsuleOffers row = read(capsuleId);
        if (!row.offers().isEmpty() && row.isEarly() == isKnown) {
            write(capsuleId, new CapsuleOffers(isKnown ? 0 : nextEarlyNumber(), row.offers()));
            evictOne();
        }
    }

    /** Deletes the offers that are over or beyond the limit, for at most so many capsules. Returns whether more are waiting. */
    boolean expire(long currentCycle, int maxCapsules) {
        List<byte[]> due = rows.all(CatalogueTables.OFFER_BY_END)
                .map(Write::key)
                .takeWhile(key -> RecordKey.longAt(key, 0) < currentCycle)
                .limit(maxCapsules)
                .toList();
        for (byte[] key : due) {
            rows.delete(CatalogueTables.OFFER_BY_END, key);
            Bytes32 capsuleId = RecordKey.lastId(key);
            CapsuleOffers row = read(capsuleId);
            write(
                    capsuleId,
                    row.without(row.expiring().stream()
                            .filter(offer -> offer.untilCycle() < currentCycle)
                            .toList()));
        }
        int done = due.size();
        while (done < maxCapsules && evictOne()) {
            done++;
        }
        return done == maxCapsules;
    }

    /** The last cycle in which anybody offers the capsule, or did; 0 when nobody is known to have. */
    long offeredUntil(Bytes32 capsuleId) {
        return read(capsuleId).offeredUntil();
    }

    public List<NodeId> offering(Bytes32 capsuleId, long cycle) {
        return of(capsuleId).stream()
                .filter(offer -> offer.untilCycle() >= cycle && !offer.isWithdrawal())
                .map(Holder::holder)
                .toList();
    }

    /** The holder's last word on the capsule: an offer, which may be over, or a withdrawal. */
    public Optional<Holder> latest(Bytes32 capsuleId, NodeId holder) {
        return read(capsuleId).of(holder);
    }

    /** With withdrawals; the last one may be over. */
    public Collection<Holder> of(Bytes32 capsuleId) {
        return read(capsuleId).offers();
    }
}
