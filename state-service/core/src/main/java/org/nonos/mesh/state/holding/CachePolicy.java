package org.nonos.mesh.state.holding;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.catalogue.BaseOwner;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.catalogue.Tables.StoredManifest;

/**
 * Chooses which copies leave the cache when it exceeds its limit: the least recently used go first. An unfinished copy counts with
 * what it has stored. A copy that is larger than the whole limit displaces nothing, and goes as soon as its reader is done.
 */
final class CachePolicy {

    /** The copy that was used last stays this long even if it is too large, because a visitor of a site pauses between pages. */
    static final long GRACE_MILLIS = 600_000;

    private record Copy(Bytes32 id, long bytes) {}

    private final Catalogue catalogue;
    private final Ownership ownership;
    private long limitBytes = Long.MAX_VALUE;
    private @Nullable Bytes32 lastRead;
    private long lastReadAtMillis;

    CachePolicy(Catalogue catalogue, Ownership ownership) {
        this.catalogue = catalogue;
        this.ownership = ownership;
    }

    void limit(long bytes) {
        limitBytes = bytes;
    }

    void used(Bytes32 id, long nowMillis) {
        if (catalogue.marks().baseOwner(id) == BaseOwner.CACHE) {
            catalogue.cache().used(id);
            lastRead = id;
            lastReadAtMillis = nowMillis;
        }
    }

    long usedBytes() {
        return copies().stream().mapToLong(Copy::bytes).sum();
    }

    boolean isOverLimit() {
        return usedBytes() > limitBytes;
    }

    /** Returns the copies to evict now. */
    List<Bytes32> excess(Predicate<Bytes32> inUse, long nowMillis) {
        List<Copy> copies = copies();
        long overBytes = copies.stream()
                        .mapToLong(Copy::bytes)
                        .filter(bytes -> bytes <= limitBytes)
                        .sum()
                - limitBytes;
        List<Bytes32> evicted = new ArrayList<>();
        for (Copy copy : copies) {
            if (inUse.test(copy.id())) {
                continue;
            }
            if (copy.bytes() <= limitBytes && overBytes > 0) {
                overBytes -= copy.bytes();
                evicted.add(copy.id());
            } else if (copy.bytes() > limitBytes
                    && !(Objects.equals(copy.id(), lastRead) && nowMillis - lastReadAtMillis < GRACE_MILLIS)) {
                evicted.add(copy.id());
            }
        }
        return evicted;
    }

    private List<Copy> copies() {
        return catalogue
                .marks()
                .marked()
                .filter(ownership::isOnlyCached)
                .map(id -> new Copy(id, bytesOf(id)))
                .filter(copy -> copy.bytes() > 0)
                .sorted(Comparator.comparingLong(
                                (Copy copy) -> catalogue.cache().lastUse(copy.id()))
                        .thenComparing(Copy::id))
                .toList();
    }

    /** An unfinished copy of an earlier release counts with its whole length, because its size was not recorded. */
    private long bytesOf(Bytes32 id) {
        StoredManifest known = catalogue.manifest(id);
        if (known == null) {
            return 0;
        }
        long length = known.manifest().description().length();
        return catalogue.holds(id) ? length : catalogue.cache().storedBytes(id).orElse(length);
    }
}
