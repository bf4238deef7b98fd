package org.nonos.mesh.state.tree;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * A Merkle tree over a map of 32-byte keys to 32-byte values. Its root follows from the content alone: whatever was put and removed
 * before, in whatever order, leaves no trace.
 *
 * <p>A subtree of at most {@value TreeNode#BUCKET_KEYS} keys is a bucket; a larger one has sixteen children, by the keys' next
 * half-byte. Hashes are computed when they are asked for, so one change costs O(log n). {@code docs/spec/state.md} defines them.
 *
 * <p>The keys lie in {@link KeyPages} of at most {@value #PAGE_KEYS}. Memory holds only the nodes above the pages, each page's hash, and
 * the first eight bytes of each key, which is what sketches need. A full page is split, so keys that were made to share a prefix cost no
 * more than others. The tree is not safe for use by several threads.
 */
public final class PrefixTree {

    private static final int PAGE_KEYS = 64;

    /** An inner node of at most this many keys becomes one page again. It must not be less than a bucket. */
    private static final int MERGED_KEYS = PAGE_KEYS / 2;

    private static final int START_DIGITS = 2 * Long.BYTES;

    private final KeyPages pages;

    /** Contains the values that are not zero. */
    private final Map<Bytes32, Bytes32> values = new HashMap<>();

    private final SubtreeHashes hashes;
    private Node root = new Page(SortedKeys.NONE);
    private @Nullable Bytes32 rootHash;
    private long changes;

    /** Creates an empty tree in memory. */
    public PrefixTree(String name) {
        this(name, new MemoryPages());
    }

    /**
     * Creates the tree of the keys in these pages, each with the value zero.
     *
     * @param name goes into every hash, so that no node of one tree can pass for another's
     */
    public PrefixTree(String name, KeyPages pages) {
        this.pages = pages;
        this.hashes = new SubtreeHashes(name, values);
        pages.forEach((place, keys) -> root = attach(root, 0, place, keys));
    }

    private Node attach(@Nullable Node node, int depth, Prefix place, byte[] keys) {
        if (depth == place.depth()) {
            Page page = new Page(keys);
            page.hash = hashes.of(keys, depth);
            return page;
        }
        Inner inner = node instanceof Inner already ? already : new Inner();
        int digit = place.digit(depth);
        inner.children[digit] = attach(inner.children[digit], depth + 1, place, keys);
        inner.size += SortedKeys.count(keys);
        return inner;
    }

    /** Returns false if the key already had this value. */
    public boolean put(Bytes32 key, Bytes32 value) {
        if (Objects.equals(get(key), value)) {
            return false;
        }
        values.compute(key, (_, _) -> value.equals(Bytes32.ZERO) ? null : value);
        change(key, keys -> SortedKeys.with(keys, key));
        return true;
    }

    /** Returns false if there was no such key. */
    public boolean remove(Bytes32 key) {
        if (!contains(key)) {
            return false;
        }
        values.remove(key);
        change(key, keys -> SortedKeys.without(keys, key));
        return true;
    }

    private void change(Bytes32 key, UnaryOperator<byte[]> change) {
        root = change(root, 0, key, change);
        changes++;
        rootHash = null;
    }

    private Node change(@Nullable Node node, int depth, Bytes32 key, UnaryOperator<byte[]> change) {
        if (!(node instanceof Inner inner)) {
            Prefix place = Prefix.of(key, depth);
            return store(place, change.apply(sizeOf(node) == 0 ? SortedKeys.NONE : pages.read(place)));
        }
        int digit = Prefix.digit(key, depth);
        int before = sizeOf(inner.children[digit]);
        Node child = change(inner.children[digit], depth + 1, key, change);
        inner.children[digit] = child.size() == 0 ? null : child;
        inner.size += child.size() - before;
        inner.hash = null;
        if (inner.size > MERGED_KEYS) {
            return inner;
        }
        Prefix place = Prefix.of(key, depth);
        ByteWriter keys = new ByteWriter();
        takeKeys(inner, place, keys);
        return store(place, keys.toArray());
    }

    private Node store(Prefix place, byte[] keys) {
        if (SortedKeys.count(keys) <= PAGE_KEYS) {
            pages.write(place, keys);
            return new Page(keys);
        }
        pages.write(place, SortedKeys.NONE);
        Inner inner = new Inner();
        inner.size = SortedKeys.count(keys);
        List<byte[]> parts = SortedKeys.split(keys, place.depth());
        for (int digit = 0; digit < TreeNode.FAN_OUT; digit++) {
            byte[] part = parts.get(digit);
            inner.children[digit] = part.length == 0 ? null : store(place.child(digit), part);
        }
        return inner;
    }

    /** Appends the keys of a subtree, and deletes its pages. */
    private void takeKeys(@Nullable Node node, Prefix place, ByteWriter keys) {
        if (node instanceof Inner inner) {
            for (int digit = 0; digit < TreeNode.FAN_OUT; digit++) {
                takeKeys(inner.children[digit], place.child(digit), keys);
            }
        } else if (node != null) {
            keys.bytes(pages.read(place));
            pages.write(place, SortedKeys.NONE);
        }
    }

    public @Nullable Bytes32 get(Bytes32 key) {
        return contains(key) ? values.getOrDefault(key, Bytes32.ZERO) : null;
    }

    /** Reads a page only if some key has the same first eight bytes. */
    public boolean contains(Bytes32 key) {
        Node node = root;
        int depth = 0;
        for (; node instanceof Inner inner; depth++) {
            node = inner.children[Prefix.digit(key, depth)];
        }
        return node instanceof Page page
                && page.hasStart(key.start())
                && SortedKeys.find(pages.read(Prefix.of(key, depth)), key) >= 0;
    }

    /** Returns whether some key begins with these eight bytes, without reading a page. */
    public boolean hasStart(long start) {
        Node node = root;
        for (int depth = 0; depth < START_DIGITS && node instanceof Inner inner; depth++) {
            node = inner.children[(int) (start >>> 4 * (START_DIGITS - 1 - depth)) & 15];
        }
        return node instanceof Page page ? page.hasStart(start) : node != null;
    }

    public int size() {
        return root.size();
    }

    /** How often its content has changed. */
    public long changes() {
        return changes;
    }

    /** Hash over the number of keys and the topmost node. */
    public Bytes32 root() {
        Bytes32 known = rootHash;
        if (known == null) {
            known = hashes.ofRoot(size(), hash(root, Prefix.ROOT));
            rootHash = known;
        }
        return known;
    }

    /** Hash of the subtree of all keys under the prefix, in its canonical shape; zero when there is none. */
    public Bytes32 hashAt(Prefix prefix) {
        Found found = find(prefix);
        return found.depth() == prefix.depth()
                ? hash(found.node(), prefix)
                : hashes.of(keysUnder(prefix, found), prefix.depth());
    }

    public TreeNode nodeAt(Prefix prefix) {
        Found found = find(prefix);
        if (found.node() instanceof Inner inner) {
            return new TreeNode.Inner(childHashes(inner, prefix));
        }
        byte[] keys = keysUnder(prefix, found);
        int count = SortedKeys.count(keys);
        if (count > TreeNode.BUCKET_KEYS) {
            return new TreeNode.Inner(hashes.ofChildren(keys, prefix.depth()));
        }
        return count == 0
                ? new TreeNode.Empty()
                : new TreeNode.Bucket(IntStream.range(0, count)
                        .mapToObj(index -> SortedKeys.at(keys, index))
                        .toList());
    }

    /** How many keys begin so. */
    public int sizeAt(Prefix prefix) {
        Found found = find(prefix);
        return found.depth() == prefix.depth() ? sizeOf(found.node()) : startsUnder(prefix, found).length;
    }

    /** Passes on {@link Bytes32#start} of each key under the prefix, in ascending order. */
    public void forEachStart(Prefix prefix, LongConsumer start) {
        Found found = find(prefix);
        if (found.depth() == prefix.depth()) {
            forEachStart(found.node(), start);
        } else {
            Arrays.stream(startsUnder(prefix, found)).forEach(start);
        }
    }

    private static void forEachStart(@Nullable Node node, LongConsumer start) {
        if (node instanceof Inner inner) {
            for (Node child : inner.children) {
                forEachStart(child, start);
            }
        } else if (node instanceof Page page) {
            for (long each : page.starts) {
                start.accept(each);
            }
        }
    }

    /** The place of all keys with this start: sixteen half-bytes. */
    public static Prefix prefixOf(long start) {
        return new Prefix(HexFormat.of().toHexDigits(start));
    }

    /** The node at a prefix, or else the page or the gap above it, with its depth. */
    private record Found(@Nullable Node node, int depth) {}

    private Found find(Prefix prefix) {
        Node node = root;
        int depth = 0;
        for (; depth < prefix.depth() && node instanceof Inner inner; depth++) {
            node = inner.children[prefix.digit(depth)];
        }
        return new Found(node, depth);
    }

    private byte[] keysUnder(Prefix prefix, Found page) {
        byte[] keys = sizeOf(page.node()) == 0
                ? SortedKeys.NONE
                : pages.read(new Prefix(prefix.digits().substring(0, page.depth())));
        for (int depth = page.depth(); depth < prefix.depth() && keys.length > 0; depth++) {
            keys = SortedKeys.split(keys, depth).get(prefix.digit(depth));
        }
        return keys;
    }

    /** The prefix lies below the node that was found, so it has at least one digit. */
    private long[] startsUnder(Prefix prefix, Found found) {
        if (!(found.node() instanceof Page page) || prefix.depth() > START_DIGITS) {
            return SortedKeys.starts(keysUnder(prefix, found));
        }
        long digits = HexFormat.fromHexDigitsToLong(prefix.digits());
        int shift = 4 * (START_DIGITS - prefix.depth());
        return Arrays.stream(page.starts)
                .filter(start -> start >>> shift == digits)
                .toArray();
    }

    private Bytes32 hash(@Nullable Node node, Prefix place) {
        if (node == null || node.size() == 0) {
            return Bytes32.ZERO;
        }
        Bytes32 known = node.hash;
        if (known == null) {
            known = node instanceof Inner inner
                    ? hashes.ofInner(childHashes(inner, place))
                    : hashes.of(pages.read(place), place.depth());
            node.hash = known;
        }
        return known;
    }

    private List<Bytes32> childHashes(Inner inner, Prefix place) {
        List<Bytes32> all = new ArrayList<>(TreeNode.FAN_OUT);
        for (int digit = 0; digit < TreeNode.FAN_OUT; digit++) {
            Node child = inner.children[digit];
            Bytes32 known = child == null ? Bytes32.ZERO : child.hash;
            all.add(known != null ? known : hash(child, place.child(digit)));
        }
        return all;
    }

    private static int sizeOf(@Nullable Node node) {
        return node == null ? 0 : node.size();
    }

    private abstract static sealed class Node {

        @Nullable
        Bytes32 hash;

        abstract int size();
    }

    private static final class Page extends Node {

        final long[] starts;

        Page(byte[] keys) {
            this.starts = SortedKeys.starts(keys);
        }

        boolean hasStart(long start) {
            for (long each : starts) {
                if (each == start) {
                    return true;
                }
            }
            return false;
        }

        @Override
        int size() {
            return starts.length;
        }
    }

    private static final class Inner extends Node {

        final @Nullable Node[] children = new @Nullable Node[TreeNode.FAN_OUT];
        int size;

        @Override
        int size() {
            return size;
        }
    }
}
