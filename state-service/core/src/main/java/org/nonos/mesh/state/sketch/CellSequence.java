package org.nonos.mesh.state.sketch;

/**
 * The cells that an element is in, ascending: always cell 0, and cell i with probability 1 ÷ (1 + i/2), the paper's choice
 * with the least overhead. Instead of throwing a coin for each cell it draws how many are skipped. From cell i, none of the
 * next g is hit with probability (i+1)(i+2) ÷ ((i+g+1)(i+g+2)), which is nearly ((i+1.5) ÷ (i+g+1.5))²; solved for g, that
 * turns an even number into a step.
 */
final class CellSequence {

    /** Steps of SplitMix64 (Steele, Lea, Flood, 2014). */
    private static final long GAMMA = 0x9e3779b97f4a7c15L;

    private static final double UNIT = 0x1.0p-53;

    private long state;
    private int cell;

    /** @param hash of the element; everything follows from it */
    CellSequence(long hash) {
        start(hash);
    }

    /** Begins anew with another element. */
    void start(long hash) {
        state = hash;
        cell = 0;
    }

    int cell() {
        return cell;
    }

    /** Goes to the next cell; far beyond all sketches it stays at the largest number. */
    void advance() {
        state += GAMMA;
        double even = ((mix(state) >>> 11) + 1) * UNIT;
        double step = Math.ceil((cell + 1.5) * (1 / Math.sqrt(even) - 1));
        cell = (int) Math.min(Integer.MAX_VALUE, cell + Math.max(1, step));
    }

    /** Of what SplitMix64 puts out. */
    static long mix(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }
}
