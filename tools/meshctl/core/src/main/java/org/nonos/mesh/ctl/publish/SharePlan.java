package org.nonos.mesh.ctl.publish;

import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.ZoneEntry;

/** Divides the selected entries into those that the zone keeps as they are, and those that are sent. */
final class SharePlan {

    /** Entries that follow each other in the previous version, so that nothing else is kept with them. */
    record KeptRange(String first, String last) {}

    /** Holds an entry's place in the cache, and matches nothing. */
    private static final Bytes32 UNKNOWN = Bytes32.ZERO;

    /** With this suffix, a folder's name sorts after everything in that folder. */
    private static final String END_OF_FOLDER = "/" + Character.toString(Character.MAX_CODE_POINT);

    final Optional<Bytes32> base;
    final List<KeptRange> kept = new ArrayList<>();
    final SortedMap<String, FileVersion> sentFiles = new TreeMap<>();

    /** With their modes. */
    final Map<String, Integer> sentFolders = new HashMap<>();

    private final Map<String, Bytes32> hashes = new LinkedHashMap<>();
    private final Map<Bytes32, Integer> numbers = new HashMap<>();
    private final MessageDigest digest = Hashes.newSha256();
    private final int options;
    private int expectedNumber = -1;

    /**
     * @param folders with their modes
     * @param held the names that keep what the zone has at and below them
     * @param now a time before any of the files is read
     */
    SharePlan(
            Map<String, FileVersion> files,
            Map<String, Integer> folders,
            boolean includeSecrets,
            ReadPolicy policy,
            ShareCache cache,
            Set<String> held,
            Instant now) {
        this.base = cache.base();
        this.options = (includeSecrets ? 1 : 0) | (policy.times() ? 2 : 0);
        for (int i = 0; i < cache.entries().size(); i++) {
            numbers.put(cache.entries().get(i), i);
        }
        numbers.remove(UNKNOWN);

        for (String name : Stream.of(folders.keySet(), files.keySet(), held)
                .flatMap(Set::stream)
                .distinct()
                .sorted(ZoneEntry.PATH_ORDER)
                .toList()) {
            FileVersion file = files.get(name);
            if (held.contains(name)) {
                hashes.put(name, UNKNOWN);
                kept.add(new KeptRange(name, name + END_OF_FOLDER));
                expectedNumber = -1;
            } else if (file == null) {
                addFolder(name, Objects.requireNonNull(folders.get(name)));
            } else if (!keepIfKnown(
                    name,
                    policy.cache().isEmpty() || file.isAmbiguousAt(now)
                            ? UNKNOWN
                            : ShareCache.hash(digest, name, file, options))) {
                sentFiles.put(name, file);
            }
        }
    }

    private void addFolder(String name, int mode) {
        if (!keepIfKnown(name, ShareCache.hash(digest, name, new ByteWriter().u32(mode)))) {
            sentFolders.put(name, mode);
        }
    }

    private boolean keepIfKnown(String name, Bytes32 hash) {
        hashes.put(name, hash);
        Integer number = numbers.get(hash);
        if (number != null) {
            kept.add(new KeptRange(number == expectedNumber ? kept.removeLast().first() : name, name));
            expectedNumber = number + 1;
        }
        return number != null;
    }

    /** @param omitted files that were to be sent, and were left out for their content */
    ShareCache cacheAfter(Bytes32 contentId, Map<String, Omission> omitted) {
        return new ShareCache(
                Optional.of(contentId),
                hashes.entrySet().stream()
                        .filter(it -> omitted.getOrDefault(it.getKey(), Omission.HELD_BACK) == Omission.HELD_BACK)
                        .map(Map.Entry::getValue)
                        .toList());
    }
}
