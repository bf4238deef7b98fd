package org.nonos.mesh.gateway.service.web;

import java.util.Collection;
import java.util.Optional;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.protocol.text.Spelling;

/** Words about names that callers got wrong. */
final class Names {

    private static final int MAX_SHOWN_CHARS = 40;
    private static final int MAX_EDITS = 3;
    private static final int LETTERS_PER_EDIT = 3;
    private static final int MIN_COMMON_LETTERS = 3;

    private Names() {}

    /** @param kind "field" or "parameter", which makes the code {@code unknown-field} or {@code unknown-parameter} */
    static CallFailure unknown(String kind, String given, Collection<String> known) {
        String remedy = nearest(given, known)
                .map(meant -> "did you mean " + meant + "?")
                .orElse(known.isEmpty() ? "it has none." : "it has " + String.join(", ", known) + ".");
        return CallFailure.badRequest(
                "unknown-" + kind, "This request has no " + kind + " " + quoted(given) + "; " + remedy);
    }

    static String mistyped(String name, Class<?> type) {
        return name + " must be "
                + switch (type.getSimpleName()) {
                    case "int", "Integer", "long", "Long" -> "a whole number.";
                    case "boolean", "Boolean" -> "true or false.";
                    case "List" -> "a list of strings: [\"…\"].";
                    default -> "a string.";
                };
    }

    /** The one that is spelled nearly so, or that one of the two is the beginning of. */
    static Optional<String> nearest(String given, Collection<String> known) {
        String letters = Spelling.letters(cut(given));
        int edits = Math.clamp(letters.length() / LETTERS_PER_EDIT, 1, MAX_EDITS);
        return Spelling.nearest(letters, known, edits)
                .or(() -> known.stream()
                        .filter(name ->
                                begins(Spelling.letters(name), letters) || begins(letters, Spelling.letters(name)))
                        .findFirst());
    }

    private static boolean begins(String name, String beginning) {
        return beginning.length() >= MIN_COMMON_LETTERS && name.startsWith(beginning);
    }

    static String quoted(String given) {
        return "\"" + cut(given) + (given.length() > MAX_SHOWN_CHARS ? "…" : "") + "\"";
    }

    private static String cut(String given) {
        return given.substring(0, Math.min(given.length(), MAX_SHOWN_CHARS));
    }
}
