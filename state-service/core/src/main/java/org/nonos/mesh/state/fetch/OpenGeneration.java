package org.nonos.mesh.state.fetch;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/** The shards of one generation while it is being fetched: which are asked of which leg, and what has come. */
final class OpenGeneration {

    private static final int NOBODY = -1;

    private final ShardLayout layout;
    private final int number;
    private final int chunks;
    private final byte[] @Nullable [] arrived;
    private final int[] outstanding;
    private final int[] lastAskedLeg;
    private final long[] lastAskedMillis;
    private final BitSet refused = new BitSet();
    private List<Bytes32> hashes = List.of();
    private boolean chunksOnly;
    private boolean complete;

    /** @param reused the chunks that are on the disk already; their content is not at hand to compute others from parities */
    OpenGeneration(ShardLayout layout, int number, BitSet reused) {
        this.layout = layout;
        this.number = number;
        this.chunks = layout.chunksOf(number);
        int shards = layout.shardsOf(number);
        this.arrived = new byte[shards][];
        this.outstanding = new int[shards];
        this.lastAskedLeg = new int[shards];
        this.lastAskedMillis = new long[shards];
        Arrays.fill(lastAskedLeg, NOBODY);
        reused.stream().forEach(shard -> arrived[shard] = new byte[0]);
        this.chunksOnly = !reused.isEmpty();
    }

    int number() {
        return number;
    }

    int shards() {
        return arrived.length;
    }

    boolean isComplete() {
        return complete;
    }

    List<Bytes32> hashes() {
        return hashes;
    }

    /** Shards that have never been asked for: chunks only, or parities too. */
    List<Integer> untouched(boolean parities) {
        List<Integer> untouched = new ArrayList<>();
        for (int shard = 0; shard < (parities ? shards() : chunks); shard++) {
            if (usable(shard) && lastAskedLeg[shard] == NOBODY) {
                untouched.add(shard);
            }
        }
        return untouched;
    }

    private boolean usable(int shard) {
        return !complete && arrived[shard] == null && !refused.get(shard) && !(chunksOnly && shard >= chunks);
    }

    /** How many shards this leg was the last to be asked for. */
    int shareOf(int leg) {
        int share = 0;
        for (int asked : lastAskedLeg) {
            share += asked == leg ? 1 : 0;
        }
        return share;
    }

    /** Returns whether some leg still owes a shard of this generation. */
    boolean isRequested() {
        for (int count : outstanding) {
            if (count > 0) {
                return true;
            }
        }
        return false;
    }

    /** How many of the first shards have come. */
    private int arrivedOf(int shards) {
        int there = 0;
        for (int shard = 0; shard < shards; shard++) {
            there += arrived[shard] == null ? 0 : 1;
        }
        return there;
    }

    /**
     * What to ask of a leg because others are late with a shard, or have lost it:
     * first what nobody will bring any more, then a parity, then what another leg is late with.
     */
    Optional<Integer> substitute(int leg, Lateness lateness) {
        int coming = arrivedOf(shards());
        int lost = NOBODY;
        int parity = NOBODY;
        int late = NOBODY;
        for (int shard = 0; shard < shards(); shard++) {
            if (!usable(shard)) {
                continue;
            }
            boolean untouched = lastAskedLeg[shard] == NOBODY;
            boolean ours = lastAskedLeg[shard] == leg;
            if (outstanding[shard] > 0 && (ours || !lateness.isLate(lastAskedLeg[shard], lastAskedMillis[shard]))) {
                coming++;
            } else if (outstanding[shard] > 0) {
                late = late == NOBODY ? shard : late;
            } else if (untouched && shard < chunks) {
                coming++;
            } else if (untouched) {
                parity = parity == NOBODY ? shard : parity;
            } else {
                lost = lost == NOBODY ? shard : lost;
            }
        }
        int wanted = lost != NOBODY ? lost : parity != NOBODY ? parity : late;
        return complete || coming >= chunks || wanted == NOBODY ? Optional.empty() : Optional.of(wanted);
    }

    void asked(int shard, int leg, long nowMillis) {
        outstanding[shard]++;
        lastAskedLeg[shard] = leg;
        lastAskedMillis[shard] = nowMillis;
    }

    /** A leg that was asked for the shard has answered, or will not. */
    void settled(int shard) {
        outstanding[shard]--;
    }

    /** The parity is not asked for again, and no longer counts towards its leg's share. */
    void refused(int parity) {
        refused.set(parity);
        lastAskedLeg[parity] = NOBODY;
    }

    /**
     * Takes a shard that was verified against the root.
     *
     * @return true when there are as many shards now as the generation has chunks, for the first time
     */
    boolean add(int shard, byte[] content, List<Bytes32> verifiedHashes) {
        if (!usable(shard)) {
            return false;
        }
        hashes = verifiedHashes;
        arrived[shard] = content;
        return arrivedOf(shards()) >= chunks;
    }

    /** How many chunks must be computed from parities. */
    int lostChunks() {
        return chunks - arrivedOf(chunks);
    }

    /**
     * The chunks, those that did not come computed from parities; empty when the publisher's parities turn out not to
     * belong to its chunks. Then the parities are forgotten, and the chunks themselves must come.
     */
    Optional<List<byte[]>> solve() {
        List<byte[]> solved = lostChunks() == 0
                ? IntStream.range(0, chunks)
                        .mapToObj(shard -> Objects.requireNonNull(arrived[shard]))
                        .toList()
                : layout.chunks(number, arrived);
        for (int shard = 0; shard < chunks; shard++) {
            if (arrived[shard] == null && !Hashes.sha256(solved.get(shard)).equals(hashes.get(shard))) {
                chunksOnly = true;
                Arrays.fill(arrived, chunks, shards(), null);
                return Optional.empty();
            }
        }
        complete = true;
        Arrays.fill(arrived, null);
        return Optional.of(solved);
    }
}
