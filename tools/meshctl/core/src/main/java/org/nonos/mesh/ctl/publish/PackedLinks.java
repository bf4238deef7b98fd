package org.nonos.mesh.ctl.publish;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.nonos.mesh.capsule.zip.LinkPaths;
import org.nonos.mesh.capsule.zip.ZipLinks;
import org.nonos.mesh.ctl.file.LinkNotes;

/**
 * Decides with which targets a folder's symbolic links are published. A target stays as it was written if it will lead to the same
 * place wherever the folder is unpacked. Any other link into the folder gets a relative target.
 */
final class PackedLinks {
    private static final int FIELD_HEADER_BYTES = 4;

    private final boolean stored;
    private final SortedMap<String, String> targets = new TreeMap<>();
    private final SortedMap<String, String> plainCopies = new TreeMap<>();
    private final SortedMap<String, String> leaving = new TreeMap<>();

    private PackedLinks(boolean stored) {
        this.stored = stored;
    }

    static PackedLinks none() {
        return new PackedLinks(false);
    }

    /** @param folder is what remains of the selection after its files were read */
    static PackedLinks of(Path root, FolderSelection selection, ScannedFolder folder) throws IOException {
        PackedLinks links = new PackedLinks(selection.keepLinks);
        if (selection.ownLinks.isEmpty()) {
            return links;
        }
        SortedSet<String> names = new TreeSet<>(folder.folders());
        names.addAll(folder.files().keySet());
        Map<String, String> destinations = new HashMap<>();
        for (FolderLink link : selection.ownLinks) {
            Optional<String> destination = link.destination(root).filter(it -> it.isEmpty() || names.contains(it));
            destination.ifPresent(it -> destinations.put(link.name(), it));
            if (links.stored
                    || destination.filter(it -> isCopy(link.name(), it, names)).isPresent()) {
                links.targets.put(link.name(), link.portableTarget(root));
            } else if (names.contains(link.name())) {
                links.plainCopies.put(link.name(), link.portableTarget(root));
            }
        }
        links.redirect(destinations, folder.folders());
        return links;
    }

    /** A pattern may have left something out of a folder's copy only, and a link would bring that back. */
    private static boolean isCopy(String copy, String original, SortedSet<String> names) {
        return names.contains(copy) && contents(copy, names).equals(contents(original, names));
    }

    private static List<String> contents(String folder, SortedSet<String> names) {
        return LinkPaths.below(names, folder).stream()
                .map(it -> it.substring(folder.length()))
                .toList();
    }

    /** Points each link straight at its destination if its way there leaves the folder, or passes something that is left out. */
    private void redirect(Map<String, String> destinations, Set<String> folders) throws IOException {
        for (Map.Entry<String, String> link : targets.entrySet()) {
            String destination = destinations.get(link.getKey());
            if (destination == null) {
                leaving.put(link.getKey(), link.getValue());
            } else if (!LinkPaths.resolve(link.getKey(), this::targetAt, folders::contains)
                    .equals(Optional.of(destination))) {
                link.setValue(LinkPaths.relative(link.getKey(), destination));
            }
        }
    }

    Optional<String> targetAt(String name) {
        return Optional.ofNullable(targets.get(name));
    }

    /** Returns all links that will arrive as links, with their targets. */
    SortedMap<String, String> targets() {
        return Collections.unmodifiableSortedMap(targets);
    }

    /** Returns the links that have no copies, with their targets. */
    SortedMap<String, String> stored() {
        return stored ? targets() : Collections.emptySortedMap();
    }

    /** Returns the entries that precede all others in the archive. */
    List<String> guard() {
        return stored().isEmpty() ? List.of() : ZipLinks.GUARD;
    }

    /** Returns the size of the markers, each of which is in a local header and in the directory. */
    long markerBytes() {
        return stored
                ? 0
                : targets.values().stream()
                        .mapToLong(it -> 2L * (FIELD_HEADER_BYTES + it.getBytes(UTF_8).length))
                        .sum();
    }

    void warn() {
        LinkNotes.leaving(leaving);
        LinkNotes.list(
                "warning: these symbolic links will arrive as copies, because other files are left out of them than of their targets:",
                plainCopies);
    }
}
