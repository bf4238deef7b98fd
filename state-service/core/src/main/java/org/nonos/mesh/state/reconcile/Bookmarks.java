package org.nonos.mesh.state.reconcile;

import java.util.EnumMap;
import java.util.Map;
import org.nonos.mesh.state.message.StreamMessage.Tree;
import org.nonos.mesh.state.tree.Prefix;
import org.nonos.mesh.state.tree.TreeNode;

/**
 * Says in which order a peer's trees are searched, and where each search begins.
 *
 * @param descending whether the highest keys come first
 * @param ranks has the {@link #rank} of the first subtree that is left to search, for each tree whose search is unfinished
 */
record Bookmarks(boolean descending, Map<Tree, String> ranks) {

    static Bookmarks start(boolean descending) {
        return new Bookmarks(descending, Map.of());
    }

    boolean isAtStart() {
        return ranks.isEmpty();
    }

    Bookmarks with(Tree tree, String rank) {
        Map<Tree, String> more = new EnumMap<>(Tree.class);
        more.putAll(ranks);
        more.put(tree, rank);
        return new Bookmarks(descending, more);
    }

    /** Returns a text by which subtrees sort in the order of a depth-first search. */
    String rank(Prefix prefix) {
        if (!descending) {
            return prefix.digits();
        }
        StringBuilder mirrored = new StringBuilder();
        for (int i = 0; i < prefix.depth(); i++) {
            mirrored.append(Character.forDigit(TreeNode.FAN_OUT - 1 - prefix.digit(i), TreeNode.FAN_OUT));
        }
        return mirrored.toString();
    }

    /** Returns whether an earlier reconciliation has searched all of this subtree. */
    boolean hasPassed(Tree tree, String rank) {
        String first = ranks.getOrDefault(tree, "");
        return rank.compareTo(first) < 0 && !first.startsWith(rank);
    }
}
