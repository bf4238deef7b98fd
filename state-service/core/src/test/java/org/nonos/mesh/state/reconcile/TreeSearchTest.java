package org.nonos.mesh.state.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.message.StreamCodec;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.message.StreamMessage.GetSketch;
import org.nonos.mesh.state.message.StreamMessage.GetTree;
import org.nonos.mesh.state.message.StreamMessage.Tree;
import org.nonos.mesh.state.sketch.Sketch;
import org.nonos.mesh.state.sketch.SketchKey;
import org.nonos.mesh.state.tree.PrefixTree;
import org.nonos.mesh.state.tree.TreeNode;

/** Counts what a search costs, on bare trees. */
class TreeSearchTest {

    private static final SketchKey KEY = new SketchKey(1, 2);

    /** This is about the size of a manifest. */
    private static final int RECORD_BYTES = 180;

    private static final class Cost {
        long records;
        long requests;
        long bytes;
        long sketchedKeys;
        Bookmarks next = Bookmarks.start(false);
    }

    @Test
    @Tag("slow")
    void aNewcomersCostForARecordHardlyDependsOnTheSizeOfTheTree() {
        Cost small = search(new PrefixTree("t"), tree(10_000, 0), Bookmarks.start(false), Integer.MAX_VALUE);
        for (int keys : List.of(100_000, 1_000_000)) {
            Cost large = search(new PrefixTree("t"), tree(keys, 0), Bookmarks.start(false), Integer.MAX_VALUE);

            assertThat(large.records).isEqualTo(keys);
            assertThat((double) large.bytes / keys).isLessThan(1.1 * small.bytes / small.records);
            assertThat((double) large.requests / keys).isLessThan(1.2 * small.requests / small.records);
            assertThat(large.sketchedKeys).isZero();
        }
    }

    @Test
    @Tag("slow")
    void keysAreSketchedOnlyWhereMuchDiffers() {
        PrefixTree theirs = tree(1_000_000, 0);

        Cost few = search(tree(1_000_000, 100), theirs, Bookmarks.start(false), Integer.MAX_VALUE);
        Cost many = search(tree(1_000_000, 10_000), theirs, Bookmarks.start(false), Integer.MAX_VALUE);

        assertThat(few.records).isEqualTo(100);
        assertThat(few.sketchedKeys).isZero();
        assertThat(few.bytes / few.records).isLessThan(2_500);
        assertThat(many.records).isEqualTo(10_000);
        assertThat(many.sketchedKeys / many.records).isBetween(1L, 110L);
        assertThat(many.bytes / many.records).isLessThan(RECORD_BYTES + 150);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUnfinishedSearchContinuesAtItsBookmark(boolean descending) {
        PrefixTree theirs = tree(20_000, 0);
        PrefixTree empty = new PrefixTree("t");
        Bookmarks from = Bookmarks.start(descending);
        long records = 0;
        int rounds = 0;
        do {
            Cost round = search(empty, theirs, from, 60);
            records += round.records;
            from = round.next;
        } while (++rounds < 20 && !from.isAtStart());

        assertThat(rounds).isBetween(2, 8);
        assertThat(records).isEqualTo(20_000);
    }

    @Test
    void aTreeWithoutABottomIsALie() {
        TreeSearch search = new TreeSearch(
                Tree.MANIFESTS, new PrefixTree("t"), wanted(new PrefixTree("t")), Bookmarks.start(false), KEY);
        TreeNode endless = new TreeNode.Inner(Collections.nCopies(
                TreeNode.FAN_OUT, Bytes32.of(ByteBuffer.allocate(32).putInt(1).array())));
        int requests = 0;
        boolean believed = true;
        while (believed && ++requests < 100) {
            GetTree asked = (GetTree) search.next(requests);
            believed = search.take(
                    asked,
                    new StreamMessage.TreeNodes(
                            requests, Collections.nCopies(asked.prefixes().size(), endless)));
        }
        assertThat(requests).isEqualTo(17);
    }

    /** The same size always gives the same keys, of which the first few that are drawn are left out. */
    private static PrefixTree tree(int keys, int without) {
        Random random = new Random(keys);
        PrefixTree tree = new PrefixTree("t");
        random.longs(keys)
                .skip(without)
                .sorted()
                .forEach(start -> tree.put(
                        Bytes32.of(ByteBuffer.allocate(Bytes32.LENGTH)
                                .putLong(start)
                                .array()),
                        Bytes32.ZERO));
        return tree;
    }

    private static WantedRecords wanted(PrefixTree ours) {
        return new WantedRecords(Tree.MANIFESTS, start -> !ours.hasStart(start), new Sources());
    }

    private static Cost search(PrefixTree ours, PrefixTree theirs, Bookmarks from, int maxRequests) {
        Cost cost = new Cost();
        WantedRecords wanted = wanted(ours);
        TreeSearch search = new TreeSearch(Tree.MANIFESTS, ours, wanted, from, KEY);
        Deque<StreamMessage> open = new ArrayDeque<>();
        int searches = 0;
        do {
            if (!open.isEmpty()) {
                StreamMessage reply = answer(open.element(), theirs, cost);
                cost.bytes += StreamCodec.encode(open.element()).length + StreamCodec.encode(reply).length;
                assertThat(search.take(open.remove(), reply)).isTrue();
            }
            for (StreamMessage next;
                    open.size() < 12 && searches < maxRequests && (next = search.next(searches)) != null;
                    searches++) {
                open.add(next);
            }
            for (StreamMessage next; (next = wanted.next(0, !open.isEmpty(), 0)) != null; cost.requests++) {
                int records = wanted.answered(0);
                cost.records += records;
                cost.bytes += StreamCodec.encode(next).length + (long) RECORD_BYTES * records;
            }
        } while (!open.isEmpty());
        cost.requests += searches;
        Bookmarks start = Bookmarks.start(from.descending());
        cost.next =
                search.firstRank().map(rank -> start.with(Tree.MANIFESTS, rank)).orElse(start);
        return cost;
    }

    private static StreamMessage answer(StreamMessage request, PrefixTree theirs, Cost cost) {
        if (request instanceof GetSketch asked) {
            int keys = theirs.sizeAt(asked.prefix());
            cost.sketchedKeys += keys;
            return new StreamMessage.SketchReply(
                    asked.request(),
                    keys,
                    Sketch.of(
                            asked.key(),
                            asked.first(),
                            asked.cells(),
                            each -> theirs.forEachStart(asked.prefix(), each)));
        }
        return new StreamMessage.TreeNodes(
                request.request(),
                ((GetTree) request).prefixes().stream().map(theirs::nodeAt).toList());
    }
}
