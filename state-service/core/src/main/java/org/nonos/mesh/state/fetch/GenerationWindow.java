package org.nonos.mesh.state.fetch;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Which shards of a capsule are to be asked of which leg. At most so many generations are open at once, from the first
 * that is asked for until all of it is on the disk; so a fetch's memory is bounded whatever the legs send.
 */
final class GenerationWindow {

    /** In a swarm the next generation is drawn from this many, so that fetches differ but content still comes roughly in order. */
    private static final int DRAWN_GENERATIONS = 24;

    private final ShardLayout layout;
    private final int most;
    private final boolean paritiesAhead;
    private final RandomGenerator random;
    private final TreeMap<Integer, OpenGeneration> open = new TreeMap<>();
    private final BitSet begun = new BitSet();
    private final BitSet stored = new BitSet();
    private final BitSet reusedChunks = new BitSet();

    /** One shard's place in the capsule. */
    record Place(int generation, int shard) {}

    /** A generation whose chunks are all there. Those that were reused are empty. */
    record Complete(int generation, List<byte[]> chunks, List<Bytes32> hashes, int rebuilt) {}

    /** @param paritiesAhead whether parities are asked for with the chunks */
    GenerationWindow(ShardLayout layout, int most, boolean paritiesAhead, RandomGenerator random) {
        this.layout = layout;
        this.most = most;
        this.paritiesAhead = paritiesAhead;
        this.random = random;
    }

    /** What lies on the disk already. */
    void restore(BitSet onDisk) {
        stored.or(onDisk);
        stored.clear(layout.generations(), Math.max(layout.generations(), stored.length()));
        begun.or(stored);
    }

    /** These chunks have come to the disk from a previous version. No generation may be open. */
    void reuse(BitSet chunks) {
        reusedChunks.or(chunks);
        for (int generation = 0; generation < layout.generations(); generation++) {
            if (reusedOf(generation).cardinality() == layout.chunksOf(generation)) {
                stored.set(generation);
                begun.set(generation);
            }
        }
    }

    private BitSet reusedOf(int generation) {
        int first = layout.firstChunkOf(generation);
        return reusedChunks.get(first, first + layout.chunksOf(generation));
    }

    long reusedBytes() {
        return totalBytes(reusedChunks, layout::chunkLength);
    }

    /** Sums the sizes of the given chunks or generations. It needs no loop, because only a capsule's last one can be short. */
    private static long totalBytes(BitSet parts, IntToLongFunction bytesOf) {
        return parts.isEmpty()
                ? 0
                : (parts.cardinality() - 1) * bytesOf.applyAsLong(0) + bytesOf.applyAsLong(parts.length() - 1);
    }

    boolean isStored(int generation) {
        return stored.get(generation);
    }

    /** Counts the chunks that are neither stored nor reused. */
    long missingChunks() {
        return IntStream.range(0, layout.generations())
                .filter(generation -> !stored.get(generation))
                .flatMap(generation -> IntStream.range(0, layout.chunksOf(generation))
                        .map(shard -> layout.firstChunkOf(generation) + shard))
                .filter(chunk -> !reusedChunks.get(chunk))
                .count();
    }

    int missingGenerations() {
        return layout.generations() - stored.cardinality();
    }

    /**
     * A shard that nobody has been asked for yet. A leg gets at most its share of a generation, so that what it has
     * when it vanishes can be made up for by parities.
     */
    Optional<Place> fresh(int leg, int legs) {
        for (OpenGeneration generation : open.values()) {
            Optional<Place> place = pick(generation, leg, legs);
            if (place.isPresent()) {
                return place;
            }
        }
        if (!mayBeginAnother()) {
            return Optional.empty();
        }
        return pick(begin(begun.nextClearBit(0)), leg, legs);
    }

    private OpenGeneration begin(int number) {
        begun.set(number);
        OpenGeneration opened = new OpenGeneration(layout, number, reusedOf(number));
        open.put(number, opened);
        return opened;
    }

    /**
     * Returns a shard that nobody has been asked for yet, for a leg in a swarm. Only whole generations can be passed on,
     * so a leg {@linkplain #nextOfOwn finishes its own generation} first. It helps with another leg's generation only if it can begin no new one.
     *
     * @param allowed holds the generations that the leg may take up
     * @param rare holds those that no other leg offers
     */
    Optional<Place> freshInSwarm(int leg, BitSet allowed, BitSet rare) {
        return pickOpen(leg, it -> allowed.get(it.number()) && !it.isRequested())
                .or(() -> draw(allowed, rare).flatMap(number -> pick(begin(number), leg, 1)))
                .or(() -> pickOpen(leg, it -> allowed.get(it.number())));
    }

    /** Returns the next shard of a generation that the leg has begun, and that its node still offers. */
    Optional<Place> nextOfOwn(int leg, BitSet offered) {
        return pickOpen(leg, it -> it.shareOf(leg) > 0 && offered.get(it.number()));
    }

    private Optional<Place> pickOpen(int leg, Predicate<OpenGeneration> eligible) {
        for (OpenGeneration generation : open.values()) {
            Optional<Place> place = eligible.test(generation) ? pick(generation, leg, 1) : Optional.empty();
            if (place.isPresent()) {
                return place;
            }
        }
        return Optional.empty();
    }

    private Optional<Integer> draw(BitSet allowed, BitSet rare) {
        BitSet unbegun = without(allowed, begun);
        if (unbegun.isEmpty() || isFull()) {
            return Optional.empty();
        }
        List<Integer> lowest = new ArrayList<>();
        List<Integer> rarest = new ArrayList<>();
        for (int number = unbegun.nextSetBit(0);
                number >= 0 && lowest.size() < DRAWN_GENERATIONS;
                number = unbegun.nextSetBit(number + 1)) {
            lowest.add(number);
            if (rare.get(number)) {
                rarest.add(number);
            }
        }
        List<Integer> choices = rarest.isEmpty() ? lowest : rarest;
        return Optional.of(choices.get(random.nextInt(choices.size())));
    }

    private static BitSet without(BitSet all, BitSet removed) {
        BitSet rest = (BitSet) all.clone();
        rest.andNot(removed);
        return rest;
    }

    boolean hasUnbegun(BitSet generations) {
        return !without(generations, begun).isEmpty();
    }

    boolean allBegun() {
        return begun.nextClearBit(0) >= layout.generations();
    }

    boolean needsAnyOf(BitSet generations) {
        return !without(generations, stored).isEmpty();
    }

    int firstMissing() {
        return stored.nextClearBit(0);
    }

    /** Closes the generations of which nothing has arrived and nothing is requested, so that they cannot fill the window. */
    void dropUnrequested() {
        drop(generation -> generation.hashes().isEmpty() && !generation.isRequested());
    }

    /** Whether {@link #fresh} would find a shard. */
    boolean hasFresh(int leg, int legs) {
        return mayBeginAnother()
                || open.values().stream()
                        .anyMatch(generation -> !choices(generation, leg, legs).isEmpty());
    }

    private boolean mayBeginAnother() {
        return open.size() < most && begun.nextClearBit(0) < layout.generations();
    }

    private List<Integer> choices(OpenGeneration generation, int leg, int legs) {
        int share = (generation.shards() + legs - 1) / legs;
        return generation.shareOf(leg) >= share ? List.of() : generation.untouched(paritiesAhead);
    }

    private Optional<Place> pick(OpenGeneration generation, int leg, int legs) {
        List<Integer> untouched = choices(generation, leg, legs);
        return untouched.isEmpty()
                ? Optional.empty()
                : Optional.of(new Place(generation.number(), untouched.get(random.nextInt(untouched.size()))));
    }

    /** A shard that makes up for one that was lost, or that another leg is late with. */
    Optional<Place> substitute(int leg, Lateness lateness) {
        return substitute(leg, lateness, _ -> true);
    }

    /** Finds a substitute among the generations that the leg's node offers. */
    Optional<Place> substitute(int leg, Lateness lateness, IntPredicate offered) {
        for (OpenGeneration generation : open.values()) {
            Optional<Integer> shard =
                    offered.test(generation.number()) ? generation.substitute(leg, lateness) : Optional.empty();
            if (shard.isPresent()) {
                return Optional.of(new Place(generation.number(), shard.get()));
            }
        }
        return Optional.empty();
    }

    void asked(Place place, int leg, long nowMillis) {
        OpenGeneration generation = open.get(place.generation());
        if (generation != null) {
            generation.asked(place.shard(), leg, nowMillis);
        }
    }

    /** A leg has answered what it was asked for, or will not any more. */
    void settled(Place place) {
        OpenGeneration generation = open.get(place.generation());
        if (generation != null) {
            generation.settled(place.shard());
        }
    }

    boolean isParity(Place place) {
        return place.shard() >= layout.chunksOf(place.generation());
    }

    /** A holder has refused a parity, so its generation does without it. */
    void refused(Place parity) {
        OpenGeneration generation = open.get(parity.generation());
        if (generation != null) {
            generation.refused(parity.shard());
        }
    }

    /** What became of a shard that was verified. */
    sealed interface Taken {
        /** More shards are needed. */
        record Kept() implements Taken {}

        /** The generation is complete with it. */
        record Completed(Complete generation) implements Taken {}

        /** The publisher's parities do not belong to its chunks. */
        record FalseParities() implements Taken {}
    }

    Taken take(Place place, byte[] content, List<Bytes32> hashes) {
        OpenGeneration generation = open.get(place.generation());
        if (generation == null || !generation.add(place.shard(), content, hashes)) {
            return new Taken.Kept();
        }
        int rebuilt = generation.lostChunks();
        return generation
                .solve()
                .<Taken>map(chunks -> new Taken.Completed(new Complete(place.generation(), chunks, hashes, rebuilt)))
                .orElseGet(Taken.FalseParities::new);
    }

    /** The generation is on the disk; its shard hashes, or nothing when it was not being fetched. */
    Optional<List<Bytes32>> stored(int number) {
        OpenGeneration generation = open.get(number);
        if (generation == null || !generation.isComplete()) {
            return Optional.empty();
        }
        open.remove(number);
        stored.set(number);
        return Optional.of(generation.hashes());
    }

    /** What lay on the disk was deleted. */
    void clear() {
        open.clear();
        begun.clear();
        stored.clear();
        reusedChunks.clear();
    }

    /** Frees the memory of generations that lack shards; they are begun anew. No leg may still be asked for one of them. */
    void dropIncomplete() {
        drop(generation -> !generation.isComplete());
    }

    private void drop(Predicate<OpenGeneration> dropped) {
        open.values().stream().filter(dropped).forEach(generation -> begun.clear(generation.number()));
        open.values().removeIf(dropped);
    }

    /** Whether all generations have come, though some may not be on the disk yet. */
    boolean allArrived() {
        return allBegun() && open.values().stream().allMatch(OpenGeneration::isComplete);
    }

    boolean allStored() {
        return stored.cardinality() == layout.generations();
    }

    boolean isFull() {
        return open.size() >= most;
    }

    int open() {
        return open.size();
    }

    /** Bytes of content on the disk. */
    long storedBytes() {
        return totalBytes(stored, layout::bytesOf);
    }

    /** Bytes of content on the disk from the beginning without a gap. */
    long readableBytes() {
        int generations = stored.nextClearBit(0);
        return generations == layout.generations() ? layout.length() : layout.offsetOf(generations);
    }
}
