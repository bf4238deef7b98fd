package org.nonos.mesh.platform.name;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.zip.CRC32;

/**
 * Gives each path of one tree a local path that the disk holds, that lies below the target, and that no other has. The result depends
 * only on the rules and the tree. The reader for browsers does the same in {@code save/names.ts}.
 */
public final class NameMapping {
    private final NameRules rules;
    private final Consumer<Substitute> report;

    /** The root, and the parts of the last path. */
    private final List<Level> open = new ArrayList<>(List.of(new Level("", "", new HashSet<>())));

    private int repeats;

    /**
     * @param prefix its local path and a slash; empty for the root
     * @param taken the keys of the local names in it
     */
    private record Level(String name, String prefix, Set<String> taken) {}

    /** @param report hears of a folder's substitute, but not again for all that the folder contains */
    public NameMapping(NameRules rules, Consumer<Substitute> report) {
        this.rules = rules;
        this.report = report;
    }

    /** @param path with slashes; all that a folder contains must come in a row */
    public String next(String path) {
        String[] names = path.split("/", -1);
        int end = -1;
        for (int depth = 1; depth <= names.length; depth++) {
            String name = names[depth - 1];
            end += 1 + name.length();
            if (depth == open.size() || !open.get(depth).name().equals(name)) {
                open.subList(depth, open.size()).clear();
                open.add(new Level(name, place(path.substring(0, end), name) + "/", new HashSet<>()));
            }
        }
        String prefix = open.get(names.length).prefix();
        return prefix.substring(0, prefix.length() - 1);
    }

    /** A name in the root that no path has, for a file of the caller's. */
    public String spare(String name) {
        return take(open.getFirst(), name) ? name : substitute(open.getFirst(), name, name);
    }

    private String place(String path, String name) {
        Level folder = open.getLast();
        String stored = rules.stored(name);
        Optional<Substitute.Reason> reason = rules.problem(stored)
                .or(() -> take(folder, stored) ? Optional.empty() : Optional.of(Substitute.Reason.COLLISION));
        String local = folder.prefix() + (reason.isEmpty() ? stored : substitute(folder, stored, name));
        if (open.size() > 1 && local.getBytes(UTF_8).length > rules.maxPathBytes()) {
            // No shorter name helps a tree that is too deep.
            reason = Optional.of(Substitute.Reason.LONG_PATH);
            local = substitute(open.getFirst(), stored, path);
        }
        if (reason.isPresent()) {
            report.accept(new Substitute(path, local, reason.get()));
        }
        return local;
    }

    private String substitute(Level folder, String name, String original) {
        CRC32 checksum = new CRC32();
        checksum.update(original.getBytes(UTF_8));
        String mark = "~" + HexFormat.of().toHexDigits((int) checksum.getValue());
        String local = rules.marked(name, mark);
        // A sender can choose equal checksums, so the count never starts over.
        while (!take(folder, local)) {
            local = rules.marked(name, mark + "-" + ++repeats);
        }
        return local;
    }

    private boolean take(Level folder, String name) {
        return folder.taken().add(rules.key(name));
    }
}
