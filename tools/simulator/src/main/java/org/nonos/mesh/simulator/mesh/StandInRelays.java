package org.nonos.mesh.simulator.mesh;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.nonos.mesh.onion.cell.Cell;
import org.nonos.mesh.onion.cell.CellCommand;
import org.nonos.mesh.onion.relay.OriginLayers;
import org.nonos.mesh.onion.relay.RelayCryptography;
import org.nonos.mesh.onion.relay.RelayHop;
import org.nonos.mesh.simulator.hash.FastHash;

/**
 * Layers for simulated cells: each hop covers the tag alone, and payloads travel as they are. As with the real ones, a cell
 * is readable at its hop only, and a changed, lost or repeated cell makes itself and all after it unreadable.
 */
final class StandInRelays implements RelayCryptography {

    private static final int DIRECTION_BYTES = 2 * Long.BYTES;
    private static final int TAG = Cell.BODY_OFFSET;

    @Override
    public int seedBytes() {
        return 2 * DIRECTION_BYTES;
    }

    @Override
    public int directionBytes() {
        return DIRECTION_BYTES;
    }

    @Override
    public RelayHop relay(byte[] seed) {
        return new Relay(new Direction(seed, 0), new Direction(seed, DIRECTION_BYTES));
    }

    @Override
    public OriginLayers origin() {
        return new Origin();
    }

    /** One direction of one hop, at either end: both count the cells. */
    private static final class Direction {
        private long key;
        private long cells;
        private final byte[] recognised = new byte[Cell.TAG_BYTES];

        Direction(byte[] seed, int at) {
            key = FastHash.of(0, seed, at, at + DIRECTION_BYTES);
        }

        void rekey(byte[] seed) {
            key = FastHash.of(0, seed);
            cells = 0;
        }

        /** Writes the tag of a cell for this hop: a secret of both ends, and a hash of what the cell says. */
        void seal(CellCommand command, byte[] cell) {
            FastHash.write(name(), cell, TAG);
            FastHash.write(payload(command, cell), cell, TAG + Long.BYTES);
        }

        /** Puts this hop's layer on, or takes it off. */
        void cover(byte[] cell) {
            long pad = FastHash.mixed(name());
            FastHash.write(FastHash.read(cell, TAG) ^ pad, cell, TAG);
            FastHash.write(FastHash.read(cell, TAG + Long.BYTES) ^ ~pad, cell, TAG + Long.BYTES);
            cells++;
        }

        /** Takes this hop's layer off; true when the cell is for this hop. */
        boolean open(CellCommand command, byte[] cell) {
            long first = FastHash.read(cell, TAG);
            long second = FastHash.read(cell, TAG + Long.BYTES);
            long expected = name();
            cover(cell);
            boolean ours = FastHash.read(cell, TAG) == expected
                    && FastHash.read(cell, TAG + Long.BYTES) == payload(command, cell);
            if (ours) {
                FastHash.write(first, recognised, 0);
                FastHash.write(second, recognised, Long.BYTES);
            }
            return ours;
        }

        private long name() {
            return FastHash.mixed(key + cells);
        }

        private long payload(CellCommand command, byte[] cell) {
            return FastHash.ofBlock(key + command.wireNumber(), cell, Cell.PAYLOAD_OFFSET, cell.length);
        }
    }

    private record Relay(Direction forward, Direction backward) implements RelayHop {

        @Override
        public boolean forward(CellCommand command, byte[] cell) {
            return forward.open(command, cell);
        }

        @Override
        public void backward(CellCommand command, byte[] cell) {
            backward.cover(cell);
        }

        @Override
        public void originate(CellCommand command, byte[] cell) {
            backward.seal(command, cell);
            backward.cover(cell);
        }

        @Override
        public void rekeyForward(byte[] seed) {
            forward.rekey(seed);
        }

        @Override
        public void rekeyBackward(byte[] seed) {
            backward.rekey(seed);
        }

        @Override
        public byte[] lastRecognisedTag() {
            return forward.recognised.clone();
        }
    }

    private static final class Origin implements OriginLayers {
        private final List<Direction> forward = new ArrayList<>(3);
        private final List<Direction> backward = new ArrayList<>(3);
        private byte[] lastSealedTag = new byte[Cell.TAG_BYTES];
        private int lastRecognisedHop;

        @Override
        public int hops() {
            return forward.size();
        }

        @Override
        public void addHop(byte[] seed) {
            forward.add(new Direction(seed, 0));
            backward.add(new Direction(seed, DIRECTION_BYTES));
        }

        @Override
        public void seal(int hop, CellCommand command, byte[] cell) {
            forward.get(hop).seal(command, cell);
            forward.get(hop).cover(cell);
            lastSealedTag = Arrays.copyOfRange(cell, TAG, TAG + Cell.TAG_BYTES);
            for (int i = hop - 1; i >= 0; i--) {
                forward.get(i).cover(cell);
            }
        }

        @Override
        public int open(CellCommand command, byte[] cell) {
            for (int i = 0; i < backward.size(); i++) {
                if (backward.get(i).open(command, cell)) {
                    lastRecognisedHop = i;
                    return i;
                }
            }
            return NOT_RECOGNISED;
        }

        @Override
        public void rekeyForward(int hop, byte[] seed) {
            forward.get(hop).rekey(seed);
        }

        @Override
        public void rekeyBackward(int hop, byte[] seed) {
            backward.get(hop).rekey(seed);
        }

        @Override
        public byte[] lastSealedTag() {
            return lastSealedTag.clone();
        }

        @Override
        public byte[] lastRecognisedTag() {
            return backward.get(lastRecognisedHop).recognised.clone();
        }
    }
}
