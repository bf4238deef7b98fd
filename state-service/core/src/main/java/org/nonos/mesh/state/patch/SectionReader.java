package org.nonos.mesh.state.patch;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import org.tukaani.xz.LZMA2InputStream;

/** Reads and decompresses the sections of one window, which together may not be longer than the window. */
final class SectionReader {

    private final InputStream patch;
    private int roomBytes;

    SectionReader(InputStream patch, int windowBytes) {
        this.patch = patch;
        this.roomBytes = windowBytes;
    }

    ByteArrayInputStream next() throws IOException, MalformedPatch {
        long length = Varints.read(patch);
        MalformedPatch.require(length <= roomBytes, "the sections are longer than their window");
        roomBytes -= (int) length;
        return new ByteArrayInputStream(length == 0 ? new byte[0] : content((int) length));
    }

    private byte[] content(int length) throws IOException, MalformedPatch {
        int method = read(1)[0];
        if (method == PatchFormat.STORED) {
            return read(length);
        }
        long packedBytes = Varints.read(patch);
        MalformedPatch.require(packedBytes < length, "a compressed section is not shorter than its content");
        byte[] packed = read((int) packedBytes);
        byte[] content = new byte[length];
        boolean intact = switch (method) {
            case PatchFormat.DEFLATE -> inflate(packed, content);
            case PatchFormat.LZMA2 -> unpackLzma(packed, content);
            default -> throw new MalformedPatch("a section has an unknown compression method");
        };
        MalformedPatch.require(intact, "a compressed section is damaged");
        return content;
    }

    private byte[] read(int count) throws IOException, MalformedPatch {
        byte[] bytes = new byte[count];
        // A file's stream would allocate a native buffer as large as the read.
        for (int at = 0; at < count; at += PatchFormat.IO_BYTES) {
            int step = Math.min(PatchFormat.IO_BYTES, count - at);
            MalformedPatch.require(patch.readNBytes(bytes, at, step) == step, "a section is cut off");
        }
        return bytes;
    }

    private static boolean inflate(byte[] packed, byte[] content) {
        try (Inflater inflater = new Inflater(true)) {
            inflater.setInput(packed);
            return inflater.inflate(content) == content.length
                    && inflater.inflate(new byte[1]) == 0
                    && inflater.finished()
                    && inflater.getRemaining() == 0;
        } catch (DataFormatException damaged) {
            return false;
        }
    }

    private static boolean unpackLzma(byte[] packed, byte[] content) {
        ByteArrayInputStream source = new ByteArrayInputStream(packed);
        try (InputStream in = new LZMA2InputStream(source, PatchFormat.dictionaryBytes(content.length))) {
            return in.readNBytes(content, 0, content.length) == content.length
                    && in.read() < 0
                    && source.available() == 0;
        } catch (IOException damaged) {
            return false;
        }
    }
}
