package org.nonos.mesh.install.unpack;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.zip.ZipException;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.capsule.zip.LinkPaths;
import org.nonos.mesh.capsule.zip.ZipLinks;
import org.nonos.mesh.capsule.zip.ZipMember;
import org.nonos.mesh.platform.file.SystemPaths;

/**
 * Holds the symbolic links that an {@link Unpacking} creates. A marked copy becomes a link only if that link leads to the same content
 * within the archive. Otherwise an archive could show one program to whoever inspects it, and install another.
 */
final class ArchiveLinks {

    private static final int MAX_TOTAL_TARGET_CHARS = 1 << 25;

    private final NavigableMap<String, ZipMember> byPath = new TreeMap<>();

    /** The keys are the links' paths, without a slash at the end. */
    private final SortedMap<String, String> targets = new TreeMap<>();

    /** These members are not written, because a link takes their place or that of a folder above them. */
    private final Set<String> replaced = new HashSet<>();

    /** Each copied file is mapped to the path of the file whose bytes it must have. */
    private final Map<String, String> originals = new HashMap<>();

    private ArchiveLinks() {}

    static ArchiveLinks none() {
        return new ArchiveLinks();
    }

    static boolean isLink(ZipMember member) {
        return member.link() || !member.copyOf().isEmpty();
    }

    /** @throws ZipException if a link is damaged, or the directory shows that it differs from its copy */
    static ArchiveLinks of(List<ZipMember> members, ArchiveBytes archive) throws IOException {
        ArchiveLinks links = new ArchiveLinks();
        members.forEach(member -> links.byPath.put(member.path(), member));
        List<ZipMember> outermost = links.findOutermost();
        outermost.sort(Comparator.comparingLong(ZipMember::headerAt));
        long chars = 0;
        for (ZipMember link : outermost) {
            String target = ZipLinks.target(link, archive);
            chars += target.length();
            if (chars > MAX_TOTAL_TARGET_CHARS) {
                throw new ZipException("the targets of its symbolic links have more than 32 MiB in all");
            }
            links.targets.put(nameOf(link), target);
        }
        for (ZipMember link : outermost) {
            if (link.isFolder()) {
                links.matchFolder(link);
            } else if (!link.link()) {
                links.matchFile(link);
            }
        }
        return links;
    }

    /** Returns a member's path without the slash that ends a folder's. */
    static String nameOf(ZipMember member) {
        return member.path().substring(0, member.path().length() - (member.isFolder() ? 1 : 0));
    }

    private List<ZipMember> findOutermost() {
        List<ZipMember> found = new ArrayList<>();
        for (ZipMember member : byPath.values()) {
            if (isLink(member) && replaced.add(member.path())) {
                found.add(member);
                replaced.addAll(below(nameOf(member)));
            }
        }
        return found;
    }

    private void matchFolder(ZipMember copy) throws IOException {
        String name = nameOf(copy);
        String original = resolve(name, new ArrayList<>()).orElseThrow(() -> differs(copy));
        Iterator<String> expected = below(original).iterator();
        for (String path : below(name)) {
            if (!expected.hasNext() || !expected.next().equals(original + path.substring(name.length()))) {
                throw differs(copy);
            }
            if (!path.endsWith("/")) {
                matchFile(Objects.requireNonNull(byPath.get(path)));
            }
        }
        if (expected.hasNext()) {
            throw differs(copy);
        }
    }

    private void matchFile(ZipMember copy) throws IOException {
        ZipMember original = resolve(copy.path(), new ArrayList<>())
                .map(byPath::get)
                .filter(it -> !copy.link() && it.bytes() == copy.bytes() && it.executable() == copy.executable())
                .orElseThrow(() -> differs(copy));
        originals.put(copy.path(), original.path());
    }

    static ZipException differs(ZipMember copy) {
        return new ZipException(copy.describe("is marked as a symbolic link, but is no copy of that link's target"));
    }

    /** Returns the file or folder of the archive that a path leads to, and adds each path on the way to the list. */
    private Optional<String> resolve(String path, List<String> way) throws IOException {
        LinkPaths.Tree tree = at -> {
            way.add(at);
            return Optional.ofNullable(targets.get(at));
        };
        return LinkPaths.resolve(path, tree, this::isFolder).filter(it -> byPath.containsKey(it) || isFolder(it));
    }

    private boolean isFolder(String path) {
        return path.isEmpty() || !below(path).isEmpty();
    }

    private SortedSet<String> below(String folder) {
        return LinkPaths.below(byPath.navigableKeySet(), folder);
    }

    /** Returns the first link that leads to no file or folder of the archive. On a disk, it could lead to any file of the reader. */
    Optional<ZipMember> findLeaving() throws IOException {
        for (String link : targets.keySet()) {
            if (resolve(link, new ArrayList<>()).isEmpty()) {
                return Optional.of(Objects.requireNonNull(byPath.get(link)));
            }
        }
        return Optional.empty();
    }

    String targetOf(ZipMember link) {
        return Objects.requireNonNull(targets.get(nameOf(link)));
    }

    boolean isEmpty() {
        return targets.isEmpty();
    }

    boolean replaces(ZipMember member) {
        return replaced.contains(member.path());
    }

    boolean createsLinkAt(ZipMember member) {
        return targets.containsKey(nameOf(member));
    }

    /** Returns the path of the file that this one must equal, if it is a copy that is not written. */
    Optional<String> originalOf(ZipMember member) {
        return Optional.ofNullable(originals.get(member.path()));
    }

    /**
     * Creates the links. All folders must exist, and nothing may be written below the root afterwards.
     *
     * @param local gives the path that an entry has on this disk
     * @return the links that lead to nothing within the folder, with their targets
     */
    SortedMap<String, String> create(Path root, UnaryOperator<String> local) throws IOException {
        SortedMap<String, String> leaving = new TreeMap<>();
        // Windows opens a target to learn the link's kind, so it must exist already, and must not be on another
        // machine.
        boolean windows = SystemPaths.isWindows(root);
        for (Map.Entry<String, String> link : targets.entrySet()) {
            List<String> way = new ArrayList<>();
            Optional<String> destination = resolve(link.getKey(), way);
            String place = local.apply(link.getKey());
            String target = link.getValue();
            if (destination.isEmpty() && windows) {
                throw Unpacking.unsupportedLink(Objects.requireNonNull(byPath.get(link.getKey())));
            } else if (destination.isEmpty()) {
                leaving.put(place, target);
            } else if (windows || way.stream().anyMatch(it -> !local.apply(it).equals(it))) {
                target = LinkPaths.relative(place, local.apply(destination.get()));
            }
            Files.createSymbolicLink(root.resolve(place), root.getFileSystem().getPath(target));
        }
        return leaving;
    }
}
