package org.nonos.mesh.state.patch;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** Rebuilds one window of the target from its four sections and the base. */
final class WindowDecoder {

    private static final long NO_CORRECTION = Long.MAX_VALUE;

    private final RandomBytes base;
    private final OutputStream target;
    private final int windowBytes;
    private final ByteArrayInputStream instructions;
    private final ByteArrayInputStream gaps;
    private final ByteArrayInputStream differences;
    private final ByteArrayInputStream literals;
    private final byte[] buffer;

    private long copiedBytes;

    /** This position counts only the window's copied bytes. */
    private long nextCorrection = -1;

    WindowDecoder(RandomBytes base, InputStream patch, int windowBytes, OutputStream target)
            throws IOException, MalformedPatch {
        this.base = base;
        this.target = target;
        this.windowBytes = windowBytes;
        SectionReader sections = new SectionReader(patch, windowBytes);
        instructions = sections.next();
        gaps = sections.next();
        differences = sections.next();
        literals = sections.next();
        buffer = new byte[Math.min(windowBytes, PatchFormat.IO_BYTES)];
    }

    void decode(long windowOffset) throws IOException, MalformedPatch {
        long baseOffset = windowOffset;
        long leftBytes = windowBytes;
        advanceCorrection();
        while (instructions.available() > 0) {
            long literalBytes = Varints.read(instructions);
            long copyBytes = Varints.read(instructions) + PatchFormat.MIN_COPY_BYTES;
            baseOffset += literalBytes + Varints.readSigned(instructions);
            leftBytes -= literalBytes + copyBytes;
            MalformedPatch.require(leftBytes >= 0, "an instruction writes beyond its window");
            writeLiterals((int) literalBytes);
            copy(baseOffset, (int) copyBytes);
            baseOffset += copyBytes;
        }
        writeLiterals((int) leftBytes);
        MalformedPatch.require(
                nextCorrection == NO_CORRECTION && differences.available() == 0 && literals.available() == 0,
                "a window has unused bytes");
    }

    private void writeLiterals(int count) throws IOException, MalformedPatch {
        MalformedPatch.require(count <= literals.available(), "a window has too few literals");
        for (int done = 0; done < count; done += buffer.length) {
            target.write(buffer, 0, literals.readNBytes(buffer, 0, Math.min(buffer.length, count - done)));
        }
    }

    private void copy(long offset, int count) throws IOException, MalformedPatch {
        MalformedPatch.require(offset >= 0 && offset + count <= base.length(), "a copy lies outside the base");
        for (int done = 0; done < count; done += buffer.length) {
            int step = Math.min(buffer.length, count - done);
            base.read(offset + done, buffer, 0, step);
            while (nextCorrection < copiedBytes + step) {
                int difference = differences.read();
                MalformedPatch.require(difference >= 0, "a window has too few differences");
                buffer[(int) (nextCorrection - copiedBytes)] += (byte) difference;
                advanceCorrection();
            }
            target.write(buffer, 0, step);
            copiedBytes += step;
        }
    }

    private void advanceCorrection() throws IOException, MalformedPatch {
        nextCorrection = gaps.available() == 0 ? NO_CORRECTION : nextCorrection + 1 + Varints.read(gaps);
    }
}
