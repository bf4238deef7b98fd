package org.nonos.mesh.ctl.view;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/** Columns as wide as their widest cell, two spaces apart. */
public final class Table {

    private static final int MAX_KEPT_ROWS = 2_000;

    private final List<String[]> rows = new ArrayList<>();
    private final int[] widths;
    private boolean hasRows;

    public Table(String... header) {
        rows.add(header);
        widths = new int[header.length];
    }

    public Table row(String... cells) {
        rows.add(cells);
        hasRows = true;
        return this;
    }

    public boolean isEmpty() {
        return !hasRows;
    }

    /** Prints and forgets the rows once there are many, so that a long list needs little memory. Later columns may be wider. */
    public void printIfLong(PrintStream out) {
        if (rows.size() >= MAX_KEPT_ROWS) {
            print(out, "");
            rows.clear();
        }
    }

    public void print(PrintStream out, String indent) {
        int columns = widths.length;
        for (String[] row : rows) {
            for (int i = 0; i < columns; i++) {
                widths[i] = Math.max(widths[i], row[i].length());
            }
        }
        for (String[] row : rows) {
            StringBuilder line = new StringBuilder(indent);
            for (int i = 0; i < columns; i++) {
                line.append(row[i]).append(" ".repeat(widths[i] - row[i].length() + 2));
            }
            out.println(line.toString().stripTrailing());
        }
    }
}
