package org.nonos.mesh.simulator.mesh;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads one line of a scenario word by word. What is read counts only if there is no {@link #problem} at the end. */
final class ScenarioWords {

    private static final String SPAN = "\\d{1,7}(\\.\\d+)?[smhd]";

    private final ArrayDeque<String> words;
    private @Nullable String problem;

    ScenarioWords(String line) {
        this.words = new ArrayDeque<>(
                List.of(line.toLowerCase(Locale.ROOT).replace(" %", "%").split(" ")));
    }

    boolean hasMore() {
        return !words.isEmpty();
    }

    long millis() {
        return millis(next(SPAN, "a time like 30s, 5m, 2h or 1.5d", "0s"));
    }

    private static long millis(String span) {
        int last = span.length() - 1;
        int unit = switch (span.charAt(last)) {
            case 's' -> 1_000;
            case 'm' -> 60_000;
            case 'h' -> 3_600_000;
            default -> 86_400_000;
        };
        return Math.round(Double.parseDouble(span.substring(0, last)) * unit);
    }

    long signedMillis() {
        return millis(next("[+-]?" + SPAN, "a time like +7m or -2h", "0s"));
    }

    double share() {
        String word =
                next("0|0?[.,]\\d+|1([.,]0+)?|(100|\\d\\d?([.,]\\d+)?)%", "a share from 0 to 1, like 0.5 or 50%,", "0");
        return Double.parseDouble(word.replace(',', '.').replace("%", "e-2"));
    }

    int count() {
        return Integer.parseInt(next("\\d{1,4}", "a whole number below 10000", "0"));
    }

    int rate() {
        return Integer.parseInt(next("[1-9]\\d{0,5}", "kB/s from 1 to 999999", "1"));
    }

    <E extends Enum<E>> E oneOf(E[] all) {
        List<String> names =
                Arrays.stream(all).map(it -> it.name().toLowerCase(Locale.ROOT)).toList();
        return all[
                names.indexOf(next(String.join("|", names), "one of " + String.join(", ", names), names.getFirst()))];
    }

    /** The first thing that was wrong, as a sentence about the line without its subject. */
    Optional<String> problem() {
        return Optional.ofNullable(problem)
                .or(() -> Optional.ofNullable(words.peek())
                        .map(word -> "should end before \"" + word + "\"; a remark begins with #"));
    }

    private String next(String form, String wanted, String instead) {
        String word = words.poll();
        if (word != null && word.matches(form)) {
            return word;
        }
        if (problem == null) {
            problem = "needs " + wanted + (word == null ? " at its end" : " in place of \"" + word + "\"");
        }
        return instead;
    }
}
