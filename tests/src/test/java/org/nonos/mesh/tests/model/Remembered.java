package org.nonos.mesh.tests.model;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What the user expects a name to remember.
 *
 * @param folder empty if the last share named none
 */
record Remembered(Optional<String> folder, Set<String> excluded) {
    static final Remembered NOTHING = new Remembered(Optional.empty(), Set.of());

    Remembered from(String other) {
        return new Remembered(Optional.of(other), excluded);
    }

    Remembered withoutFolder() {
        return new Remembered(Optional.empty(), excluded);
    }

    Remembered excluding(Collection<String> paths) {
        Set<String> all = new TreeSet<>(excluded);
        all.addAll(paths);
        return new Remembered(folder, all);
    }

    Map<String, String> filter(Map<String, String> files) {
        Map<String, String> rest = new TreeMap<>(files);
        rest.keySet().removeAll(excluded);
        return rest;
    }
}
