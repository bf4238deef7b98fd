package org.nonos.mesh.capsule.zip;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Follows symbolic links within a tree as a kernel would, but without a disk. Paths have no slash at either end, and the top is empty. */
public final class LinkPaths {

    /** Linux follows this many links in one path. */
    private static final int MAX_LINKS = 40;

    /** This bounds the work that a stranger's links can cause. */
    private static final int MAX_STEPS = 256;

    /** The tree is asked only about paths that lead through no link. */
    @FunctionalInterface
    public interface Tree {
        /** Returns the target of the link at this path, and nothing if there is no link. */
        Optional<String> targetAt(String path) throws IOException;
    }

    private LinkPaths() {}

    /**
     * Returns the path without links that this one leads to, which need not exist. Returns nothing if the way leaves the tree even for
     * one step, passes through something that is no folder, or is too long, as a loop is.
     */
    public static Optional<String> resolve(String path, Tree tree, Predicate<String> isFolder) throws IOException {
        Deque<String> rest = new ArrayDeque<>(parts(path));
        String at = "";
        int links = 0;
        for (int steps = 0; !rest.isEmpty(); steps++) {
            String part = rest.pop();
            if (steps + rest.size() >= MAX_STEPS || (at.isEmpty() ? part.equals("..") : !isFolder.test(at))) {
                return Optional.empty();
            }
            if (part.equals("..")) {
                at = parent(at);
            } else if (!part.equals(".")) {
                String next = at.isEmpty() ? part : at + "/" + part;
                Optional<String> target = tree.targetAt(next);
                if (target.isEmpty()) {
                    at = next;
                } else if (++links > MAX_LINKS || target.get().startsWith("/")) {
                    return Optional.empty();
                } else {
                    parts(target.get()).reversed().forEach(rest::push);
                }
            }
        }
        return Optional.of(at);
    }

    /** Returns the shortest target with which a link at the first path leads to the second. */
    public static String relative(String link, String destination) {
        List<String> from = parts(parent(link));
        List<String> to = parts(destination);
        int common = 0;
        while (common < Math.min(from.size(), to.size()) && from.get(common).equals(to.get(common))) {
            common++;
        }
        List<String> way = new ArrayList<>(Collections.nCopies(from.size() - common, ".."));
        way.addAll(to.subList(common, to.size()));
        return way.isEmpty() ? "." : String.join("/", way);
    }

    /** Returns a view of the paths that begin with this folder and a slash. The set must be in the natural order of strings. */
    public static SortedSet<String> below(SortedSet<String> paths, String folder) {
        return paths.subSet(folder + '/', folder + (char) ('/' + 1));
    }

    private static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    private static List<String> parts(String path) {
        return Stream.of(path.split("/")).filter(part -> !part.isEmpty()).toList();
    }
}
