package org.nonos.mesh.state.patch;

import java.io.IOException;
import java.util.List;

/** Turns the copies of one window into its four sections. */
final class WindowSections {

    private final CachedBase base;
    private final byte[] window;
    private final int length;
    private final Section instructions = new Section();
    private final Section gaps = new Section();
    private final Section differences = new Section();
    private final Section literals = new Section();

    private int position;
    private long lastAlignment;
    private int gapBytes;

    WindowSections(CachedBase base, byte[] window, int length, long windowOffset) {
        this.base = base;
        this.window = window;
        this.length = length;
        lastAlignment = windowOffset;
    }

    /** Copies must come in order. The bytes between them become literals. */
    void addCopy(int from, int to, long alignment) throws IOException {
        Varints.write(instructions, from - position);
        Varints.write(instructions, to - from - PatchFormat.MIN_COPY_BYTES);
        Varints.writeSigned(instructions, alignment - lastAlignment);
        literals.write(window, position, from - position);
        addCorrections(from, to, alignment);
        position = to;
        lastAlignment = alignment;
    }

    private void addCorrections(int from, int to, long alignment) throws IOException {
        int at = from;
        while (at < to) {
            int equal = base.commonPrefix(at + alignment, window, at, to);
            gapBytes += equal;
            at += equal;
            if (at < to) {
                Varints.write(gaps, gapBytes);
                differences.write(window[at] - base.at(at + alignment));
                gapBytes = 0;
                at++;
            }
        }
    }

    /** Returns the sections in the format's order. If the copies save nothing, the whole window becomes literals. */
    List<Section> finish() {
        if (instructions.size() + gaps.size() + differences.size() + literals.size() >= position) {
            return List.of(new Section(), new Section(), new Section(), new Section(window, length));
        }
        literals.write(window, position, length - position);
        return List.of(instructions, gaps, differences, literals);
    }
}
