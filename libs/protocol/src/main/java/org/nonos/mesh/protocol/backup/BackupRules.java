package org.nonos.mesh.protocol.backup;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How backups treat the entries of one layer's folder. The node writes the rules into that folder as {@value #FILE}, so that they are at
 * hand while it is stopped. An entry without a rule is in a full backup, and not in an identity export.
 *
 * @param identity files and folders that say who the node is, or from which its addresses follow
 * @param skipped prefixes of the names of files and folders that only a running node needs
 */
public record BackupRules(Set<String> identity, Set<String> skipped) {

    public static final String FILE = "backup-rules";
    /** A restore leaves an empty file of this name in the folders of the gateway and of state, and the next start deletes it. */
    public static final String RESTORED = "restored";

    public static final BackupRules NONE = new BackupRules(Set.of(), Set.of());

    private static final String IDENTITY = "identity ";
    private static final String SKIP = "skip ";

    public BackupRules {
        identity = Set.copyOf(identity);
        skipped = Set.copyOf(skipped);
    }

    /** Lines of other kinds, which a later release may write, are ignored. */
    public static BackupRules parse(String text) {
        return new BackupRules(names(text, IDENTITY), names(text, SKIP));
    }

    private static Set<String> names(String text, String kind) {
        return text.lines()
                .map(String::strip)
                .filter(line -> line.startsWith(kind))
                .map(line -> line.substring(kind.length()))
                .collect(Collectors.toSet());
    }

    /** One rule a line, sorted. */
    public String text() {
        return Stream.concat(
                        identity.stream().map(IDENTITY::concat),
                        skipped.stream().map(SKIP::concat))
                .sorted()
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /** The rules of both. */
    public BackupRules and(BackupRules other) {
        return parse(text() + other.text());
    }

    /** Whether no backup holds this entry. */
    public boolean skips(String name) {
        return !identity.contains(name) && skipped.stream().anyMatch(name::startsWith);
    }
}
