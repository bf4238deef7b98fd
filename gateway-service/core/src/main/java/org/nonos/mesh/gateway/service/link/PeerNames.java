package org.nonos.mesh.gateway.service.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.text.SavedText;
import org.nonos.mesh.protocol.text.TypedText;

/**
 * Keeps the names that the operator has given to nodes. Each line of the gateway's file {@code peer-names} has an onion address, a blank
 * and a name. The names never leave this node.
 */
public final class PeerNames {
    public static final int MAX_NAMES = 4_096;
    public static final String RULE =
            "A name has 1 to 32 letters, digits, blanks, dots, apostrophes, hyphens or underscores, and begins with a letter or a digit.";

    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N} .'_-]{0,31}");

    /** The page and the command show this many characters of the address of a node without a name. */
    private static final int SHORT_ADDRESS_CHARS = 8;

    /** Says what has become of a request to name a node. */
    public enum Outcome {
        NAMED,
        MALFORMED,
        TAKEN,
        FULL
    }

    private final Path file;
    private volatile SortedMap<NodeId, String> names = new TreeMap<>();

    /** @throws OperatorError if the file cannot be read */
    public PeerNames(Path folder) {
        file = folder.resolve("peer-names");
        try {
            if (Files.exists(file)) {
                SavedText.decode(Files.readAllBytes(file))
                        .asOptional()
                        .orElseThrow(this::damaged)
                        .lines()
                        .filter(line -> !line.isBlank())
                        .forEach(this::restore);
            }
        } catch (IOException e) {
            throw DataFolder.unusable(file + " cannot be read", e, file);
        }
    }

    private void restore(String line) {
        String[] words = line.strip().split("\\s+", 2);
        String saved = words.length == 2 ? words[1] : "";
        names.put(
                NodeId.parse(words[0]).asOptional().orElseThrow(this::damaged),
                normalise(saved)
                        // An earlier release accepted names that consist of invisible letters.
                        .or(() -> Optional.of(saved).filter(NAME.asMatchPredicate()))
                        .orElseThrow(this::damaged));
    }

    private OperatorError damaged() {
        return new OperatorError(
                "peer-names-damaged", file + " must hold an onion address and a name on each line; fix or delete it");
    }

    private static Optional<String> normalise(String typed) {
        if (TypedText.strip(typed).lines().count() > 1) {
            return Optional.empty();
        }
        return Optional.of(TypedText.nodeName(typed)).filter(NAME.asMatchPredicate());
    }

    /** Returns whether a name could be mistaken for the shortened form of this onion address. */
    public static boolean resembles(String typed, String address) {
        return normalise(typed)
                .filter(name -> name.regionMatches(true, 0, address, 0, SHORT_ADDRESS_CHARS))
                .isPresent();
    }

    /** Returns the names in the order of the nodes' ids. */
    public Map<NodeId, String> all() {
        return new TreeMap<>(names);
    }

    /** Replaces the node's earlier name. The change is durable when this method returns. */
    public synchronized Outcome name(NodeId node, String typed) {
        Optional<String> name = normalise(typed);
        if (name.isEmpty()) {
            return Outcome.MALFORMED;
        }
        SortedMap<NodeId, String> next = new TreeMap<>(names);
        next.remove(node);
        // The page and the command call the node itself so.
        if (name.get().equalsIgnoreCase("this node") || next.values().stream().anyMatch(name.get()::equalsIgnoreCase)) {
            return Outcome.TAKEN;
        }
        if (next.size() >= MAX_NAMES) {
            return Outcome.FULL;
        }
        next.put(node, name.get());
        keep(next);
        return Outcome.NAMED;
    }

    public synchronized void remove(NodeId node) {
        SortedMap<NodeId, String> next = new TreeMap<>(names);
        if (next.remove(node) != null) {
            keep(next);
        }
    }

    private void keep(SortedMap<NodeId, String> next) {
        String text = next.entrySet().stream()
                .map(it -> it.getKey().onionAddress().text() + " " + it.getValue() + "\n")
                .collect(Collectors.joining());
        DataFolder.replacePrivateFile(file, text.getBytes(UTF_8));
        names = next;
    }
}
