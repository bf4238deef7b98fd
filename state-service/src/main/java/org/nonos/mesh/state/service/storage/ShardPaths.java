package org.nonos.mesh.state.service.storage;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.capsule.ShardTree;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Gives the shard hashes and Merkle paths of held capsules. The generations of one page form a subtree of the shard tree. Only the tree
 * above the pages stays in memory, about 8 kB for each gigabyte, and a page's subtree is computed when the page is read. Threads may
 * share one instance.
 */
final class ShardPaths {
    /** This must be a power of two. A page with its subtree takes about 32 KiB. */
    private static final int PAGE_GENERATIONS = 64;

    private static final int KEPT_PAGES = 64;
    private static final int TREE_BYTES_PER_LEAF = 130;
    private static final int TREE_OVERHEAD_BYTES = 512;

    private final StateStorage storage;
    private final long maxTreeBytes;
    private final LinkedHashMap<Bytes32, ShardTree> trees = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<Place, Page> pages = new BoundedMap<>(KEPT_PAGES);

    /** A tree needs all of a capsule's hashes, so the requests that come together wait for one thread to read them. */
    private final ReentrantLock building = new ReentrantLock(true);

    private long treeBytes;

    private record Place(Bytes32 capsuleId, int page) {}

    private record Page(List<List<Bytes32>> hashes, ShardTree subtree) {}

    /** Holds the shard hashes of one generation, and the path from it to the shard root. */
    record Proved(List<Bytes32> hashes, List<Bytes32> path) {}

    /** @param maxTreeBytes limits the trees together, but the tree that was built last always stays */
    ShardPaths(StateStorage storage, long maxTreeBytes) {
        this.storage = storage;
        this.maxTreeBytes = maxTreeBytes;
    }

    /** Returns nothing if the records lack a generation of the capsule. */
    Optional<Proved> of(Bytes32 capsuleId, ShardLayout layout, int generation) {
        Place place = new Place(capsuleId, generation / PAGE_GENERATIONS);
        return keptTree(capsuleId)
                .or(() -> awaitTree(capsuleId, layout))
                .flatMap(tree -> page(place, layout).map(page -> {
                    List<Bytes32> path = new ArrayList<>(page.subtree().path(generation % PAGE_GENERATIONS));
                    path.addAll(tree.path(place.page()));
                    return new Proved(page.hashes().get(generation % PAGE_GENERATIONS), path);
                }));
    }

    private Optional<Page> page(Place place, ShardLayout layout) {
        synchronized (pages) {
            Page known = pages.get(place);
            if (known != null) {
                return Optional.of(known);
            }
        }
        Optional<Page> read = read(place, layout);
        synchronized (pages) {
            read.ifPresent(page -> pages.put(place, page));
        }
        return read;
    }

    private Optional<Page> read(Place place, ShardLayout layout) {
        int first = place.page() * PAGE_GENERATIONS;
        return storage.shardHashes(place.capsuleId(), first, Math.min(PAGE_GENERATIONS, layout.generations() - first))
                .map(hashes -> new Page(
                        hashes,
                        new ShardTree(hashes.stream().map(ShardTree::leaf).toList())));
    }

    private Optional<ShardTree> awaitTree(Bytes32 capsuleId, ShardLayout layout) {
        building.lock();
        try {
            return keptTree(capsuleId).or(() -> build(capsuleId, layout));
        } finally {
            building.unlock();
        }
    }

    private Optional<ShardTree> build(Bytes32 capsuleId, ShardLayout layout) {
        List<Bytes32> roots = new ArrayList<>();
        while (roots.size() * PAGE_GENERATIONS < layout.generations()) {
            Optional<Page> page = read(new Place(capsuleId, roots.size()), layout);
            if (page.isEmpty()) {
                return Optional.empty();
            }
            roots.add(page.get().subtree().root());
        }
        ShardTree tree = new ShardTree(roots);
        keep(capsuleId, tree);
        return Optional.of(tree);
    }

    private synchronized Optional<ShardTree> keptTree(Bytes32 capsuleId) {
        return Optional.ofNullable(trees.get(capsuleId));
    }

    private synchronized void keep(Bytes32 capsuleId, ShardTree tree) {
        trees.put(capsuleId, tree);
        treeBytes += bytesOf(tree);
        while (treeBytes > maxTreeBytes && trees.size() > 1) {
            treeBytes -= bytesOf(trees.pollFirstEntry().getValue());
        }
    }

    private static long bytesOf(ShardTree tree) {
        return TREE_OVERHEAD_BYTES + (long) TREE_BYTES_PER_LEAF * tree.leaves();
    }

    synchronized long treeBytes() {
        return treeBytes;
    }
}
