package org.nonos.mesh.ctl.option;

import java.io.PrintStream;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.nonos.mesh.ctl.view.Table;

/** Shows a person one page of a long list, and says how to get the rest. Programs get the whole list instead. */
public final class TerminalPage {
    public static final int ROWS = 50;

    /** A command reads at most this many items to find the newest, if the node cannot order them by time. */
    static final int MAX_SORTED = 2_000;

    private TerminalPage() {}

    /**
     * Prints the first page of items that come newest first.
     *
     * @param rest is the sentence that follows if there are more
     */
    public static <T> void print(
            PrintStream out, Stream<T> newestFirst, Table table, Function<T, String[]> row, String rest) {
        print(out, newestFirst.limit(ROWS + 1).toList(), table, row, "These are the newest " + ROWS + ". " + rest);
    }

    /** Prints the newest page of items that come in any order, or the first page if there are too many to sort. */
    public static <T> void sortAndPrint(
            PrintStream out,
            Stream<T> items,
            Comparator<T> newestFirst,
            Table table,
            Function<T, String[]> row,
            String rest) {
        List<T> read = items.limit(MAX_SORTED + 1).toList();
        if (read.size() <= MAX_SORTED) {
            print(out, read.stream().sorted(newestFirst), table, row, rest);
        } else {
            print(
                    out,
                    read,
                    table,
                    row,
                    "These are the first " + ROWS + " of more than " + MAX_SORTED + ", in the order of their ids. "
                            + rest);
        }
    }

    private static <T> void print(
            PrintStream out, List<T> items, Table table, Function<T, String[]> row, String ifMore) {
        items.stream().limit(ROWS).map(row).forEach(table::row);
        table.print(out, "");
        if (items.size() > ROWS) {
            out.println(ifMore);
        }
    }
}
