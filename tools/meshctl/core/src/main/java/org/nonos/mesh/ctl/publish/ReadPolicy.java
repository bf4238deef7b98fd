package org.nonos.mesh.ctl.publish;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Which files a share reads.
 *
 * @param cache the file that remembers what was shared last; without one, everything is read
 * @param rescan also read the files that the cache knows
 * @param times whether modification times are shared
 * @param busy real paths of files that are not read: they keep what the zone has, and are left out if it has nothing
 * @param watching whether lock files are left out, and an entry that cannot be shared is reported instead of failing the share
 * @param updates whether the share may keep what its zone has, which a new link or {@code --fresh} cannot
 */
public record ReadPolicy(
        Optional<Path> cache, boolean rescan, boolean times, Set<Path> busy, boolean watching, boolean updates) {

    public static final ReadPolicy EVERYTHING = new ReadPolicy(Optional.empty(), true, true, Set.of());

    public ReadPolicy(Optional<Path> cache, boolean rescan, boolean times, Set<Path> busy) {
        this(cache, rescan, times, busy, false, false);
    }

    /** Where a data folder has the cache of the zone of that name. */
    public static Path cacheOf(Path dataFolder, String name) {
        return dataFolder
                .resolve("share-cache")
                .resolve(Hashes.domain("share-cache", name.getBytes(UTF_8)).hex());
    }

    /** Returns this policy for one round of a watch. */
    public ReadPolicy forWatch(Set<Path> busyPaths) {
        return new ReadPolicy(cache, rescan, times, Set.copyOf(busyPaths), true, true);
    }

    /** Returns this policy for an update of a zone. */
    public ReadPolicy forUpdate() {
        return new ReadPolicy(cache, rescan, times, busy, watching, true);
    }
}
