package org.nonos.mesh.ctl.option;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.ctl.view.Table;

class TerminalPageTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(printed, true, UTF_8);

    private static String[] row(int item) {
        return new String[] {String.valueOf(item)};
    }

    private List<String> sorted(Stream<Integer> items) {
        TerminalPage.sortAndPrint(
                out, items, Comparator.<Integer>reverseOrder(), new Table("N"), TerminalPageTest::row, "Ask for all.");
        return printed.toString(UTF_8).lines().toList();
    }

    @Test
    void aListThatFitsHasNoHint() {
        assertThat(sorted(IntStream.rangeClosed(1, 50).boxed()))
                .hasSize(51)
                .startsWith("N", "50")
                .endsWith("1");
    }

    @Test
    void aLongerListShowsItsNewestPageAndTheHint() {
        assertThat(sorted(IntStream.rangeClosed(1, TerminalPage.MAX_SORTED).boxed()))
                .startsWith("N", "2000")
                .endsWith("1951", "These are the newest 50. Ask for all.");
    }

    @Test
    void anEndlessListIsNotCalledTheNewest() {
        assertThat(sorted(Stream.iterate(1, it -> it + 1)))
                .startsWith("N", "1")
                .endsWith("50", "These are the first 50 of more than 2000, in the order of their ids. Ask for all.");
    }

    @Test
    void anOrderedListIsReadOnlyUpToItsFirstPage() {
        TerminalPage.print(out, Stream.iterate(1, it -> it + 1), new Table("N"), TerminalPageTest::row, "Ask for all.");

        assertThat(printed.toString(UTF_8).lines()).endsWith("50", "These are the newest 50. Ask for all.");
    }
}
