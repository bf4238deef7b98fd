package org.nonos.mesh.state.reconcile;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.message.StreamCodec;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.message.StreamMessage.GetSketch;
import org.nonos.mesh.state.message.StreamMessage.GetTree;
import org.nonos.mesh.state.message.StreamMessage.SketchReply;
import org.nonos.mesh.state.message.StreamMessage.Tree;
import org.nonos.mesh.state.message.StreamMessage.TreeNodes;
import org.nonos.mesh.state.sketch.Sketch;
import org.nonos.mesh.state.sketch.SketchDecoder;
import org.nonos.mesh.state.sketch.SketchKey;
import org.nonos.mesh.state.tree.Prefix;
import org.nonos.mesh.state.tree.PrefixTree;
import org.nonos.mesh.state.tree.TreeNode;

/**
 * Finds which keys a peer's tree has and this node's lacks. The search goes depth first, so it finishes one subtree after the other and
 * holds few of them in memory.
 *
 * <p>A walk from node to node costs about a kilobyte for each difference. A sketch costs some twenty bytes for each, but both sides must hash
 * every key of the subtree. Sketches are therefore used for a small tree, and for those parts of a large one in which much differs.
 */
final class TreeSearch {

    /** With these alone some 140 differences are found. */
    static final int FIRST_CELLS = 256;

    /** A subtree with fewer keys costs as little to walk. */
    static final int LEAST_KEYS = 256;

    /** A sketch of so many keys takes a few milliseconds. */
    static final int MAX_KEYS = 16_384;

    /** Cells for each difference, 1.42 at worst for hundreds of them, and for an estimate that is a tenth too low. */
    private static final double CELLS_PER_DIFFERENCE = 1.6;

    private static final int SPARE_CELLS = 20;
    private static final int MOST_ATTEMPTS = 3;

    /** Nobody can find seventeen hashes that begin with the same eight bytes, so no honest tree has an inner node this deep. */
    private static final int MAX_INNER_DEPTH = 16;

    private final Tree which;
    private final PrefixTree ours;
    private final WantedRecords wanted;
    private final Bookmarks order;
    private final TreeMap<String, Place> places = new TreeMap<>();
    private final Map<Integer, Range> asked = new HashMap<>();
    private @Nullable SketchKey key;
    private int openRequests;
    private boolean peerLacksMuch;

    /**
     * A subtree that is left to compare.
     *
     * @param theirs its hash at the peer, if that is known
     * @param dense whether so much may differ that a sketch pays
     * @param range its sketch, if that needs more cells
     */
    private record Place(
            Prefix prefix,
            @Nullable Bytes32 theirs,
            boolean dense,
            @Nullable Range range) {}

    /** A subtree that is compared by sketches. */
    private static final class Range {
        final Prefix prefix;
        final SketchDecoder decoder;
        int cellsWanted = FIRST_CELLS;
        int attempts;

        Range(Prefix prefix, SketchKey key) {
            this.prefix = prefix;
            this.decoder = new SketchDecoder(key);
        }
    }

    /**
     * @param wanted learns what is found
     * @param key for sketches; null to walk from the start
     */
    TreeSearch(Tree which, PrefixTree ours, WantedRecords wanted, Bookmarks order, @Nullable SketchKey key) {
        this.which = which;
        this.ours = ours;
        this.wanted = wanted;
        this.order = order;
        this.key = key;
        add(new Place(Prefix.ROOT, null, true, null));
    }

    private void add(Place place) {
        String rank = order.rank(place.prefix());
        if (!order.hasPassed(which, rank)) {
            places.put(rank, place);
        }
    }

    Tree tree() {
        return which;
    }

    int openRequests() {
        return openRequests;
    }

    /** Returns the rank of the first subtree that is left, if there is one. */
    Optional<String> firstRank() {
        return Optional.ofNullable(places.firstEntry()).map(Map.Entry::getKey);
    }

    /** Returns whether the peer has no key at all in a subtree in which this node has many. */
    boolean peerLacksMuch() {
        return peerLacksMuch;
    }

    void abandon() {
        places.clear();
    }

    /** What to ask next; null while nothing is left but to wait for answers. */
    @Nullable
    StreamMessage next(int request) {
        List<Prefix> walked = new ArrayList<>();
        while (!places.isEmpty() && walked.size() < StreamCodec.MAX_PREFIXES) {
            Place place = places.pollFirstEntry().getValue();
            // Another peer may have supplied the subtree since it was found to differ.
            if (Objects.equals(ours.hashAt(place.prefix()), place.theirs())) {
                continue;
            }
            Range range = rangeOf(place);
            if (range == null) {
                walked.add(place.prefix());
            } else if (walked.isEmpty()) {
                openRequests++;
                asked.put(request, range);
                return new GetSketch(
                        request, which, range.prefix, range.decoder.key(), range.decoder.cells(), range.cellsWanted);
            } else {
                add(place);
                break;
            }
        }
        if (walked.isEmpty()) {
            return null;
        }
        openRequests++;
        return new GetTree(request, which, walked);
    }

    /** Returns null for a subtree that is to be walked. */
    private @Nullable Range rangeOf(Place place) {
        if (key == null || !place.dense()) {
            return null;
        }
        if (place.range() != null) {
            return place.range();
        }
        int keys = ours.sizeAt(place.prefix());
        return keys >= LEAST_KEYS && keys <= MAX_KEYS ? new Range(place.prefix(), key) : null;
    }

    /** Takes the reply to one of this search's requests; false when no honest peer gives it. */
    boolean take(StreamMessage request, StreamMessage reply) {
        openRequests--;
        Range range = asked.remove(request.request());
        return switch (reply) {
            case TreeNodes(int _, List<TreeNode> nodes) ->
                request instanceof GetTree(int _, Tree _, List<Prefix> prefixes)
                        && nodes.size() == prefixes.size()
                        && IntStream.range(0, nodes.size()).allMatch(i -> walk(prefixes.get(i), nodes.get(i)));
            case SketchReply(int _, int keys, Sketch theirs) -> {
                if (range == null || theirs.first() != range.decoder.cells() || theirs.cells() != range.cellsWanted) {
                    yield false;
                }
                compare(range, keys, theirs);
                yield true;
            }
            case StreamMessage.Refused _ -> {
                if (range != null) {
                    key = null;
                    add(new Place(range.prefix, null, false, null));
                }
                yield true;
            }
            default -> false;
        };
    }

    private void compare(Range range, int theirKeys, Sketch theirs) {
        Sketch own = Sketch.of(
                range.decoder.key(),
                theirs.first(),
                theirs.cells(),
                element -> ours.forEachStart(range.prefix, element));
        range.decoder.add(theirs, own);
        range.attempts++;
        Optional<Set<Long>> differing = range.decoder.decode();
        if (differing.isPresent()) {
            differing.get().stream()
                    .filter(start -> covers(range.prefix, start))
                    .sorted(order.descending() ? (a, b) -> Long.compareUnsigned(b, a) : Long::compareUnsigned)
                    .forEach(wanted::add);
            return;
        }
        long surplus = (long) theirKeys - ours.sizeAt(range.prefix);
        double cells = CELLS_PER_DIFFERENCE * range.decoder.estimate(surplus) + SPARE_CELLS;
        if (range.attempts == MOST_ATTEMPTS || cells > StreamCodec.MAX_CELLS) {
            add(new Place(range.prefix, null, false, null));
        } else {
            range.cellsWanted = Math.max(FIRST_CELLS, (int) cells - range.decoder.cells());
            add(new Place(range.prefix, null, true, range));
        }
    }

    private static boolean covers(Prefix prefix, long start) {
        String digits = PrefixTree.prefixOf(start).digits();
        return digits.startsWith(prefix.digits()) || prefix.digits().startsWith(digits);
    }

    /** False when the node cannot stand at that place. */
    private boolean walk(Prefix prefix, TreeNode node) {
        return switch (node) {
            case TreeNode.Empty() -> true;
            case TreeNode.Bucket(List<Bytes32> keys) -> {
                keys.forEach(wanted::add);
                yield keys.stream().allMatch(prefix::covers);
            }
            case TreeNode.Inner(List<Bytes32> children) ->
                prefix.depth() < MAX_INNER_DEPTH && descend(prefix, children);
        };
    }

    private boolean descend(Prefix prefix, List<Bytes32> children) {
        List<Integer> differing = new ArrayList<>();
        for (int digit = 0; digit < children.size(); digit++) {
            Prefix child = prefix.child(digit);
            if (children.get(digit).equals(Bytes32.ZERO)) {
                peerLacksMuch |= ours.sizeAt(child) >= LEAST_KEYS;
            } else if (!children.get(digit).equals(ours.hashAt(child))) {
                differing.add(digit);
            }
        }
        // It takes about fifty differences to touch all sixteen children.
        boolean dense = differing.size() == TreeNode.FAN_OUT;
        differing.forEach(digit -> add(new Place(prefix.child(digit), children.get(digit), dense, null)));
        return true;
    }
}
