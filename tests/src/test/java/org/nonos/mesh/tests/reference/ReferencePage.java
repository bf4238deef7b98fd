package org.nonos.mesh.tests.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Holds a page of docs/reference while a test regenerates parts of it from the code. The test then compares the result
 * with the file, or writes the file if {@code tests/update-reference} runs the test.
 *
 * <p>A table is identified by the title of its first column, and a row by its first cell.
 */
final class ReferencePage {

    private final Path file;
    private final boolean update;
    private final List<String> lines;

    ReferencePage(Path file, boolean update) throws IOException {
        this.file = file;
        this.update = update;
        this.lines = new ArrayList<>(Files.readAllLines(file));
    }

    static ReferencePage named(String name) throws IOException {
        return new ReferencePage(Path.of("..", "docs", "reference", name), Boolean.getBoolean("reference.update"));
    }

    static String code(String text) {
        return "`" + text + "`";
    }

    static String row(List<String> cells) {
        StringBuilder row = new StringBuilder("|");
        cells.forEach(cell -> row.append(cell.isEmpty() ? " |" : " " + cell.replace("|", "\\|") + " |"));
        return row.toString();
    }

    /** Returns the rows of all tables with this title, by their first cell. */
    Map<String, List<String>> rows(String title) {
        Map<String, List<String>> rows = new LinkedHashMap<>();
        rowIndexes(title).forEach(index -> rows.put(cells(index).getFirst(), cells(index)));
        return rows;
    }

    /** Existing rows keep their order, and each new row is inserted after the row whose name begins most like its own. */
    void replaceRows(String title, Collection<List<String>> rows) {
        Map<String, List<String>> remaining = new TreeMap<>();
        rows.forEach(row -> remaining.put(row.getFirst(), row));
        for (int index : rowIndexes(title).reversed()) {
            List<String> row = remaining.remove(cells(index).getFirst());
            if (row == null) {
                lines.remove(index);
            } else {
                lines.set(index, row(row));
            }
        }
        remaining.forEach((name, row) -> lines.add(nearestRow(title, name) + 1, row(row)));
    }

    /** Replaces everything after the line {@code marker}. */
    void replaceAfter(String marker, List<String> generated) {
        assertThat(lines).as("the lines of %s", file).containsOnlyOnce(marker);
        lines.subList(lines.indexOf(marker) + 1, lines.size()).clear();
        lines.addAll(generated);
    }

    void checkOrWrite() throws IOException {
        String text = String.join("\n", lines) + "\n";
        if (update) {
            Files.writeString(file, text);
        }
        assertThat(file).as("The page is stale. Run tests/update-reference.").hasContent(text);
    }

    /** Fails if a row's last cell is empty. Descriptions are written in the page, so a new row has none at first. */
    void checkDescriptions(String title) {
        assertThat(rows(title).values())
                .filteredOn(row -> row.getLast().isEmpty())
                .as("Write a description for these rows in %s.", file.getFileName())
                .isEmpty();
    }

    private int nearestRow(String title, String name) {
        return rowIndexes(title).reversed().stream()
                .max(Comparator.comparingInt(
                        index -> Arrays.mismatch(cells(index).getFirst().toCharArray(), name.toCharArray())))
                .orElseThrow(() -> new AssertionError(file + " has no table with the title " + title));
    }

    private List<Integer> rowIndexes(String title) {
        List<Integer> indexes = new ArrayList<>();
        boolean inTable = false;
        for (int index = 0; index < lines.size(); index++) {
            String line = lines.get(index);
            if (inTable && line.startsWith("| ")) {
                indexes.add(index);
            }
            inTable = line.startsWith(inTable ? "|" : "| " + title + " |");
        }
        return indexes;
    }

    private List<String> cells(int index) {
        return Arrays.stream(lines.get(index).strip().substring(1).split("(?<!\\\\)\\|"))
                .map(cell -> cell.strip().replace("\\|", "|"))
                .toList();
    }
}
