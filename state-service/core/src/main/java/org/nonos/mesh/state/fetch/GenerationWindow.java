package org.nonos.mesh.state.fetch;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Which shards of a capsule are to be asked of which leg. At most so many generations are open at once, from the first
 * that is asked for until all of it is on the disk; so a fetch's memory is bounded whatever the legs send.
 */
final class GenerationWindow {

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
    record Complete(int generation, List<byte[]> chunks, int rebuilt) {}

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
        return reusedChunks.stream().mapToLong(layout::chunkLength).sum();
    }

    boolean isStored(int generation) {
        return stored.get(generation);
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
        int next = begun.nextClearBit(0);
        begun.set(next);
        OpenGeneration opened = new OpenGeneration(layout, next, reusedOf(next));
        open.put(next, opened);
        return pick(opened, leg, legs);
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
        for (OpenGeneration generation : open.values()) {
            Optional<Integer> shard = generation.substitute(leg, lateness);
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
                .<Taken>map(chunks -> new Taken.Completed(new Complete(place.generation(), chunks, rebuilt)))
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
        open.values().stream()
                .filter(generation -> !generation.isComplete())
                .forEach(generation -> begun.clear(generation.number()));
        open.values().removeIf(generation -> !generation.isComplete());
    }

    /** Whether all generations have come, though some may not be on the disk yet. */
    boolean allArrived() {
        return begun.cardinality() == layout.generations()
                && open.values().stream().allMatch(OpenGeneration::isComplete);
    }

    boolean allStored() {
        return stored.cardinality() == layout.generations();
    }

    int open() {
        return open.size();
    }

    /** Bytes of content on the disk. */
    long storedBytes() {
        return stored.stream().mapToLong(layout::bytesOf).sum();
    }

    /** Bytes of content on the disk from the beginning without a gap. */
    long readableBytes() {
        int generations = stored.nextClearBit(0);
        return generations == layout.generations() ? layout.length() : layout.offsetOf(generations);
    }
}
