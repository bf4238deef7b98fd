package org.nonos.mesh.gateway.link;

import java.util.Arrays;
import org.nonos.mesh.onion.cell.Cell;

/** Cells of the link itself belong to no circuit and are mostly zeros, so they travel without them. */
public final class ShortCells {
    /** What is sent of such a cell; all have the same length. */
    public static final int BYTES = 64;

    private static final byte[] ZEROS = new byte[Cell.CELL_BYTES];

    private ShortCells() {}

    /** Whether its first {@link #BYTES} say all. */
    public static boolean fits(byte[] cell) {
        return Cell.circuitId(cell) == 0 && Arrays.equals(cell, BYTES, Cell.CELL_BYTES, ZEROS, BYTES, Cell.CELL_BYTES);
    }
}
