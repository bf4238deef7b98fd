package org.nonos.mesh.zone.selection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SelectionRulesTest {
    private static Optional<Exclusion> judge(String patterns, String path) {
        return SelectionRules.of(List.of(), false)
                .enter("", ".meshignore", patterns.getBytes(UTF_8))
                .exclusion(path, path, false);
    }

    @ParameterizedTest
    @CsvSource({
        "[!a]*.txt, b.txt, a.txt",
        "[^a]*.txt, b.txt, a.txt",
        ".[!.]*, .private, public",
        "[[:digit:]], 1, a",
        "a\\?, a?, ab",
        "[]a], ], b",
        "\\*.txt, *.txt, a.txt",
        "caf\u00e9, cafe\u0301, cafe"
    })
    void patternsMatchAsInGit(String pattern, String excluded, String kept) {
        assertThat(judge(pattern, excluded)).contains(Exclusion.IGNORE_FILE);
        assertThat(judge(pattern, kept)).isEmpty();
    }

    @Test
    void aLoneCarriageReturnEndsALineAndABackslashMayProtectAHash() {
        assertThat(judge("a.txt\rpay.csv\r", "pay.csv")).contains(Exclusion.IGNORE_FILE);
        assertThat(judge(".\\#*", ".#notes")).contains(Exclusion.IGNORE_FILE);
    }

    @ParameterizedTest
    @CsvSource({
        "[2024] tax, a/[2024] tax, \\[2024\\] tax",
        "private\\s, private/s, private/s",
        "private\\*, private/s, private/*",
        "private # mine, private, private",
        "*.log # all, a.log, *.log",
        "' private', private, private",
        "'private\t', private, private",
        "\"my pay\", my pay, my pay",
        "'#pay#', '#pay#', \\#pay#",
        "!pay, !pay, \\!pay"
    })
    void aPatternThatMissesWhatItSpellsIsRefusedWithOneThatWorks(String pattern, String path, String corrected) {
        assertThatThrownBy(() -> judge(pattern, path)).hasMessageContaining("write \"" + corrected + "\"");
        assertThat(judge(corrected, path)).contains(Exclusion.IGNORE_FILE);
        assertThat(judge(pattern, "other")).isEmpty();
    }

    @Test
    void aNearMissIsHarmlessIfAnotherRuleDecides() {
        assertThat(judge("a\na # mine", "a")).contains(Exclusion.IGNORE_FILE);
        assertThat(judge(" .env", ".env")).contains(Exclusion.SECRET);
        assertThat(judge("a # mine\n!a", "a")).isEmpty();
        assertThat(judge("# a", "a")).isEmpty();
    }

    @Test
    void anIgnoreFileIsBounded() {
        assertThat(judge(" ".repeat(1 << 20), "a")).isEmpty();
        assertThatThrownBy(() -> judge(" ".repeat((1 << 20) + 1), "a")).hasMessageContaining("more than 1 MiB");
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void linesOfStarsDoNotBacktrack() throws PatternException {
        String stars = "*".repeat(70);
        SelectionRules rules = SelectionRules.of(List.of(), false)
                .enter("", "", ("#" + stars + "#\n" + stars + ".log\n**/a/**/b").getBytes(UTF_8));
        assertThat(rules.exclusion("#a long name", "#a long name", false)).isEmpty();
        assertThat(rules.exclusion("a.log", "a.log", false)).isPresent();
        assertThat(rules.exclusion("x/y/a/b", "x/y/a/b", false)).isPresent();
        assertThatThrownBy(() -> SelectionRules.of(List.of("*?".repeat(9)), false))
                .hasMessageContaining("more than 8 wildcards");
    }
}
