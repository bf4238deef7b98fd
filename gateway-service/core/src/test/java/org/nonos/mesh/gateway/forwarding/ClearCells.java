package org.nonos.mesh.gateway.forwarding;

import org.nonos.mesh.onion.cell.Cell;
import org.nonos.mesh.onion.cell.CellCommand;
import org.nonos.mesh.onion.relay.OriginLayers;
import org.nonos.mesh.onion.relay.RelayCryptography;
import org.nonos.mesh.onion.relay.RelayHop;

/** Enciphers nothing, for tests that only count very many cells: a tag says how many hops away its other end is. */
final class ClearCells implements RelayCryptography {

    private static final int HOPS_AT = Cell.BODY_OFFSET;
    private static final byte[] TAG = new byte[Cell.TAG_BYTES];

    @Override
    public int seedBytes() {
        return TestPlanes.CRYPTOGRAPHY.seedBytes();
    }

    @Override
    public int directionBytes() {
        return TestPlanes.CRYPTOGRAPHY.directionBytes();
    }

    @Override
    public RelayHop relay(byte[] seed) {
        return new Layers();
    }

    @Override
    public OriginLayers origin() {
        return new Layers();
    }

    private static final class Layers implements RelayHop, OriginLayers {
        private int hops;

        @Override
        public boolean forward(CellCommand command, byte[] cell) {
            return cell[HOPS_AT]-- == 0;
        }

        @Override
        public void backward(CellCommand command, byte[] cell) {
            cell[HOPS_AT]++;
        }

        @Override
        public void originate(CellCommand command, byte[] cell) {
            seal(0, command, cell);
        }

        @Override
        public void seal(int hop, CellCommand command, byte[] cell) {
            System.arraycopy(TAG, 0, cell, HOPS_AT, TAG.length);
            cell[HOPS_AT] = (byte) hop;
        }

        @Override
        public int open(CellCommand command, byte[] cell) {
            return cell[HOPS_AT];
        }

        @Override
        public int hops() {
            return hops;
        }

        @Override
        public void addHop(byte[] seed) {
            hops++;
        }

        @Override
        public byte[] lastSealedTag() {
            return TAG;
        }

        @Override
        public byte[] lastRecognisedTag() {
            return TAG;
        }

        @Override
        public void rekeyForward(byte[] seed) {}

        @Override
        public void rekeyBackward(byte[] seed) {}

        @Override
        public void rekeyForward(int hop, byte[] seed) {}

        @Override
        public void rekeyBackward(int hop, byte[] seed) {}
    }
}
