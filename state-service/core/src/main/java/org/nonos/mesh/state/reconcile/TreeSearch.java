package org.nonos.mesh.state.reconcile;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
 * Finds which keys a peer's tree has and this node's lacks. Large subtrees are compared by sketches, whose cost follows from
 * what differs: first some cells, which tell how many more are needed; where too much differs for one sketch, its sixteen
 * parts are compared each for itself. Small subtrees are walked from node to node, and so is everything where the peer knows
 * no sketches.
 */
final class TreeSearch {

    /** With these alone some 140 differences are found. */
    static final int FIRST_CELLS = 256;

    /** A subtree with fewer keys costs as little to walk. */
    static final int LEAST_KEYS = 256;

    /** Cells for each difference, 1.42 at worst for hundreds of them, and for an estimate that is a tenth too low. */
    private static final double CELLS_PER_DIFFERENCE = 1.6;

    private static final int SPARE_CELLS = 20;
    private static final int MOST_ATTEMPTS = 3;

    private final Tree which;
    private final PrefixTree ours;
    private final MissingRecords missing;
    private final @Nullable SketchKey key;
    private final Deque<Prefix> places = new ArrayDeque<>();
    private final Deque<Range> ranges = new ArrayDeque<>();
    private final Map<Integer, Range> asked = new HashMap<>();
    private boolean peerSketches = true;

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
     * @param missing learns what is found
     * @param key for sketches; null to walk from the start
     */
    TreeSearch(Tree which, PrefixTree ours, MissingRecords missing, @Nullable SketchKey key) {
        this.which = which;
        this.ours = ours;
        this.missing = missing;
        this.key = key;
        compare(Prefix.ROOT);
    }

    private void compare(Prefix prefix) {
        if (key != null && peerSketches && ours.sizeAt(prefix) >= LEAST_KEYS) {
            ranges.add(new Range(prefix, key));
        } else {
            places.add(prefix);
        }
    }

    /** What to ask next; null while nothing is left but to wait for answers. */
    @Nullable
    StreamMessage next(int request) {
        if (missing.isEnough()) {
            return null;
        }
        Range range = ranges.poll();
        if (range != null) {
            asked.put(request, range);
            return new GetSketch(
                    request, which, range.prefix, range.decoder.key(), range.decoder.cells(), range.cellsWanted);
        }
        if (places.isEmpty()) {
            return null;
        }
        List<Prefix> some = places.stream().limit(StreamCodec.MAX_PREFIXES).toList();
        some.forEach(_ -> places.removeFirst());
        return new GetTree(request, which, some);
    }

    /** Takes the reply to one of this search's requests; false when no honest peer gives it. */
    boolean take(StreamMessage request, StreamMessage reply) {
        return switch (reply) {
            case TreeNodes(int _, List<TreeNode> nodes) ->
                request instanceof GetTree(int _, Tree _, List<Prefix> prefixes)
                        && nodes.size() == prefixes.size()
                        && walk(prefixes, nodes);
            case SketchReply(int number, int keys, Sketch theirs) ->
                Optional.ofNullable(asked.remove(number))
                        .map(range -> fits(range, theirs) && take(range, keys, theirs))
                        .orElse(false);
            case StreamMessage.Refused(int number, var _) -> {
                Range range = asked.remove(number);
                if (range != null) {
                    peerSketches = false;
                    places.add(range.prefix);
                    ranges.forEach(other -> places.add(other.prefix));
                    ranges.clear();
                }
                yield true;
            }
            default -> false;
        };
    }

    private static boolean fits(Range range, Sketch theirs) {
        return theirs.first() == range.decoder.cells() && theirs.cells() == range.cellsWanted;
    }

    private boolean take(Range range, int theirKeys, Sketch theirs) {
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
                    .forEach(start -> missing.add(which, start));
            return true;
        }
        long surplus = (long) theirKeys - ours.sizeAt(range.prefix);
        double cells = CELLS_PER_DIFFERENCE * range.decoder.estimate(surplus) + SPARE_CELLS;
        if (range.attempts == MOST_ATTEMPTS) {
            places.add(range.prefix);
        } else if (cells > StreamCodec.MAX_CELLS) {
            split(range.prefix);
        } else {
            range.cellsWanted = Math.max(FIRST_CELLS, (int) cells - range.decoder.cells());
            ranges.addFirst(range);
        }
        return true;
    }

    private static boolean covers(Prefix prefix, long start) {
        String digits = PrefixTree.prefixOf(start).digits();
        return digits.startsWith(prefix.digits()) || prefix.digits().startsWith(digits);
    }

    private void split(Prefix prefix) {
        for (int digit = 0; digit < TreeNode.FAN_OUT; digit++) {
            compare(prefix.child(digit));
        }
    }

    private boolean walk(List<Prefix> prefixes, List<TreeNode> nodes) {
        for (int i = 0; i < nodes.size(); i++) {
            if (!walk(prefixes.get(i), nodes.get(i))) {
                return false;
            }
        }
        return true;
    }

    /** False when the node cannot stand at that place. */
    private boolean walk(Prefix prefix, TreeNode node) {
        return switch (node) {
            case TreeNode.Empty() -> true;
            case TreeNode.Bucket(List<Bytes32> keys) -> {
                keys.forEach(found -> missing.add(which, found));
                yield keys.stream().allMatch(prefix::covers);
            }
            case TreeNode.Inner(List<Bytes32> children) ->
                prefix.depth() < Prefix.MAX_DEPTH && descend(prefix, children);
        };
    }

    private boolean descend(Prefix prefix, List<Bytes32> children) {
        for (int digit = 0; digit < children.size(); digit++) {
            Prefix child = prefix.child(digit);
            Bytes32 theirs = children.get(digit);
            if (!theirs.equals(Bytes32.ZERO) && !theirs.equals(ours.hashAt(child))) {
                places.add(child);
            }
        }
        return true;
    }
}
