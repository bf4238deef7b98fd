package org.nonos.mesh.state.tree;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * A Merkle tree over a map of 32-byte keys to 32-byte values. Its shape, and so its root, follows from the content
 * alone: whatever was put and removed before, in whatever order, leaves no trace.
 *
 * <p>A subtree of at most {@value TreeNode#BUCKET_KEYS} keys is a bucket; a larger one has sixteen children, by the
 * keys' next half-byte. Hashes are kept per node and computed when asked for, so one change costs O(log n). Layout of
 * what is hashed: {@code docs/spec/state.md}. Not safe for use by several threads.
 */
public final class PrefixTree {

    private final String name;
    private Node root = new BucketNode();
    private @Nullable Bytes32 rootHash;
    private long changes;

    /** @param name goes into every hash, so that no node of one tree can pass for another's */
    public PrefixTree(String name) {
        this.name = name;
    }

    /** False when the key already had this value. */
    public boolean put(Bytes32 key, Bytes32 value) {
        if (Objects.equals(get(key), value)) {
            return false;
        }
        root = put(root, 0, key, value);
        changes++;
        rootHash = null;
        return true;
    }

    /** Puts in a set of {@link SortedKeys}, each with the value zero; many times as fast as one by one. */
    public void putAll(byte[] keys) {
        root = putAll(root, 0, keys, 0, keys.length / Bytes32.LENGTH);
        changes++;
        rootHash = null;
    }

    private static Node putAll(Node node, int depth, byte[] keys, int from, int to) {
        if (to - from <= TreeNode.BUCKET_KEYS) {
            return putFew(node, depth, Arrays.copyOfRange(keys, Bytes32.LENGTH * from, Bytes32.LENGTH * to));
        }
        InnerNode inner = switch (node) {
            case InnerNode already -> already;
            case BucketNode bucket -> split(bucket, depth);
        };
        inner.hash = null;
        for (int first = from, end = from; first < to; first = end) {
            int digit = SortedKeys.digit(keys, first, depth);
            while (end < to && SortedKeys.digit(keys, end, depth) == digit) {
                end++;
            }
            Node child = Objects.requireNonNullElseGet(inner.children[digit], BucketNode::new);
            int before = child.size();
            Node after = putAll(child, depth + 1, keys, first, end);
            inner.children[digit] = after;
            inner.size += after.size() - before;
        }
        return inner;
    }

    private static Node putFew(Node node, int depth, byte[] keys) {
        if (node.size() == 0) {
            return new BucketNode(keys);
        }
        Node grown = node;
        for (int index = 0; index < keys.length / Bytes32.LENGTH; index++) {
            grown = put(grown, depth, SortedKeys.at(keys, index), Bytes32.ZERO);
        }
        return grown;
    }

    /** False when there was no such key. */
    public boolean remove(Bytes32 key) {
        if (get(key) == null) {
            return false;
        }
        root = remove(root, 0, key);
        changes++;
        rootHash = null;
        return true;
    }

    public @Nullable Bytes32 get(Bytes32 key) {
        Node node = root;
        for (int depth = 0; node instanceof InnerNode inner; depth++) {
            Node child = inner.children[Prefix.digit(key, depth)];
            if (child == null) {
                return null;
            }
            node = child;
        }
        return ((BucketNode) node).entries.get(key);
    }

    public boolean contains(Bytes32 key) {
        return get(key) != null;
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
            byte[] count = new ByteWriter(8).u63(size()).toArray();
            known = Hashes.domain("state-tree/" + name, count, hash(root).toArray());
            rootHash = known;
        }
        return known;
    }

    /** Hash of the subtree of all keys under the prefix, in its canonical shape; zero when there is none. */
    public Bytes32 hashAt(Prefix prefix) {
        Node node = at(prefix);
        return node == null ? Bytes32.ZERO : hash(node);
    }

    public TreeNode nodeAt(Prefix prefix) {
        Node node = at(prefix);
        return switch (node) {
            case null -> new TreeNode.Empty();
            case BucketNode bucket when bucket.size() == 0 -> new TreeNode.Empty();
            case BucketNode bucket -> new TreeNode.Bucket(bucket.entries.keys());
            case InnerNode inner -> new TreeNode.Inner(childHashes(inner));
        };
    }

    /** How many keys begin so. */
    public int sizeAt(Prefix prefix) {
        Node node = at(prefix);
        return node == null ? 0 : node.size();
    }

    /** Passes on {@link Bytes32#start} of each key under the prefix. */
    public void forEachStart(Prefix prefix, LongConsumer start) {
        Node node = at(prefix);
        if (node != null) {
            forEachStart(node, start);
        }
    }

    private static void forEachStart(Node node, LongConsumer start) {
        switch (node) {
            case BucketNode bucket -> bucket.entries.forEachStart(start);
            case InnerNode inner -> {
                for (Node child : inner.children) {
                    if (child != null) {
                        forEachStart(child, start);
                    }
                }
            }
        }
    }

    /** The place of all keys with this start: sixteen half-bytes. */
    public static Prefix prefixOf(long start) {
        return new Prefix(HexFormat.of().toHexDigits(start));
    }

    private @Nullable Node at(Prefix prefix) {
        Node node = root;
        for (int depth = 0; depth < prefix.depth(); depth++) {
            switch (node) {
                case BucketNode bucket -> {
                    return under(bucket, prefix);
                }
                case InnerNode inner -> {
                    Node child = inner.children[prefix.digit(depth)];
                    if (child == null) {
                        return null;
                    }
                    node = child;
                }
            }
        }
        return node;
    }

    private static @Nullable Node under(BucketNode bucket, Prefix prefix) {
        BucketNode part = new BucketNode();
        bucket.entries.forEach((key, value) -> {
            if (prefix.covers(key)) {
                part.entries.put(key, value);
            }
        });
        return part.size() == 0 ? null : part;
    }

    private static Node put(Node node, int depth, Bytes32 key, Bytes32 value) {
        node.hash = null;
        return switch (node) {
            case BucketNode bucket -> {
                bucket.entries.put(key, value);
                yield bucket.entries.size() <= TreeNode.BUCKET_KEYS ? bucket : split(bucket, depth);
            }
            case InnerNode inner -> {
                int digit = Prefix.digit(key, depth);
                Node child = inner.children[digit];
                int before = child == null ? 0 : child.size();
                Node after = put(child == null ? new BucketNode() : child, depth + 1, key, value);
                inner.children[digit] = after;
                inner.size += after.size() - before;
                yield inner;
            }
        };
    }

    private static InnerNode split(BucketNode bucket, int depth) {
        InnerNode inner = new InnerNode();
        bucket.entries.forEach((key, value) -> put(inner, depth, key, value));
        return inner;
    }

    private static Node remove(Node node, int depth, Bytes32 key) {
        node.hash = null;
        return switch (node) {
            case BucketNode bucket -> {
                bucket.entries.remove(key);
                yield bucket;
            }
            case InnerNode inner -> {
                int digit = Prefix.digit(key, depth);
                Node child = remove(Objects.requireNonNull(inner.children[digit]), depth + 1, key);
                inner.children[digit] = child.size() == 0 ? null : child;
                inner.size--;
                yield inner.size > TreeNode.BUCKET_KEYS ? inner : collapse(inner);
            }
        };
    }

    private static BucketNode collapse(InnerNode inner) {
        BucketNode bucket = new BucketNode();
        for (Node child : inner.children) {
            switch (child) {
                case null -> {}
                case BucketNode leaf -> leaf.entries.forEach(bucket.entries::put);
                case InnerNode deeper -> collapse(deeper).entries.forEach(bucket.entries::put);
            }
        }
        return bucket;
    }

    private Bytes32 hash(Node node) {
        Bytes32 known = node.hash;
        if (known == null) {
            known = switch (node) {
                case BucketNode bucket -> hashOf(bucket);
                case InnerNode inner -> hashOf(inner);
            };
            node.hash = known;
        }
        return known;
    }

    private Bytes32 hashOf(BucketNode bucket) {
        if (bucket.size() == 0) {
            return Bytes32.ZERO;
        }
        return Hashes.domain("state-bucket/" + name, bucket.entries.encode());
    }

    private Bytes32 hashOf(InnerNode inner) {
        ByteWriter writer = new ByteWriter(TreeNode.FAN_OUT * Bytes32.LENGTH);
        childHashes(inner).forEach(writer::bytes32);
        return Hashes.domain("state-inner/" + name, writer.toArray());
    }

    private List<Bytes32> childHashes(InnerNode inner) {
        List<Bytes32> hashes = new ArrayList<>(TreeNode.FAN_OUT);
        for (Node child : inner.children) {
            hashes.add(child == null ? Bytes32.ZERO : hash(child));
        }
        return hashes;
    }

    private abstract static sealed class Node {
        @Nullable
        Bytes32 hash;

        abstract int size();
    }

    private static final class BucketNode extends Node {
        final BucketEntries entries;

        BucketNode() {
            this(new byte[0]);
        }

        BucketNode(byte[] keys) {
            this.entries = new BucketEntries(keys);
        }

        @Override
        int size() {
            return entries.size();
        }
    }

    private static final class InnerNode extends Node {
        final @Nullable Node[] children = new @Nullable Node[TreeNode.FAN_OUT];
        int size;

        @Override
        int size() {
            return size;
        }
    }
}
