package org.nonos.mesh.protocol.text;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the name that was probably meant: "did you mean …?". */
public final class Spelling {

    private static final Pattern SIGNS = Pattern.compile("[^\\p{L}\\p{N}]");

    private Spelling() {}

    /**
     * The known name that is nearest: case, dashes, dots and underscores do not count, and at most {@code edits} letters
     * differ.
     */
    public static Optional<String> nearest(String typed, Collection<String> known, int edits) {
        String wanted = letters(typed);
        return known.stream()
                .filter(name -> Math.abs(letters(name).length() - wanted.length()) <= edits)
                .min(Comparator.comparingInt(name -> distance(letters(name), wanted)))
                .filter(name -> distance(letters(name), wanted) <= edits);
    }

    /** Its letters and digits, in lower case. */
    public static String letters(String name) {
        return SIGNS.matcher(name.toLowerCase(Locale.ROOT)).replaceAll("");
    }

    /** Levenshtein's edit distance. */
    private static int distance(String a, String b) {
        int[] row = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int above = row[j];
                int cost = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
                row[j] = Math.min(Math.min(row[j] + 1, row[j - 1] + 1), diagonal + cost);
                diagonal = above;
            }
        }
        return row[b.length()];
    }
}
