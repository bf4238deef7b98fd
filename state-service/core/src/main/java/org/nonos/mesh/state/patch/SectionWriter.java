package org.nonos.mesh.state.patch;

import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import org.tukaani.xz.FinishableWrapperOutputStream;
import org.tukaani.xz.LZMA2Options;

/**
 * Compresses and writes the sections of one patch. A user waits for the patch, so the slower methods each get only a
 * fixed number of bytes, and content that hardly shrinks gets none of them.
 */
final class SectionWriter {

    private static final int THOROUGH_PRESET = 6;
    private static final int FAST_PRESET = 2;
    private static final int DEFLATE_LEVEL = 2;
    private static final int MIN_COMPRESSED_BYTES = 32;
    private static final int PROBES = 32;
    private static final int PROBE_BYTES = 4 << 10;
    private static final double MAX_DEFLATE_RATIO = 0.99;
    private static final double MAX_LZMA_RATIO = 0.8;

    private final OutputStream patch;
    private final Runnable heartbeat;
    private long roomBytes;
    private int thoroughBudgetBytes = 1 << 20;
    private int fastBudgetBytes = 24 << 20;

    /** @param heartbeat runs often during a slow compression, and may throw to cancel it */
    SectionWriter(OutputStream patch, long maxBytes, Runnable heartbeat) {
        this.heartbeat = heartbeat;
        this.patch = patch;
        roomBytes = maxBytes;
    }

    /** Returns false if the patch has no room for the section. */
    boolean write(Section content) throws IOException {
        Section header = new Section();
        Varints.write(header, content.size());
        if (content.size() == 0) {
            return writeRaw(header);
        }
        int method = chooseMethod(content);
        Section packed = switch (method) {
            case PatchFormat.LZMA2 -> packLzma(content);
            case PatchFormat.DEFLATE -> deflate(content);
            default -> content;
        };
        if (packed.size() >= content.size()) {
            header.write(PatchFormat.STORED);
            return writeRaw(header) && writeRaw(content);
        }
        header.write(method);
        Varints.write(header, packed.size());
        return writeRaw(header) && writeRaw(packed);
    }

    /** Writes the bytes as they are, or returns false if the patch has no room for them. */
    boolean writeRaw(Section bytes) throws IOException {
        if (bytes.size() > roomBytes) {
            return false;
        }
        roomBytes -= bytes.size();
        for (int at = 0; at < bytes.size(); at += PatchFormat.IO_BYTES) {
            patch.write(bytes.array(), at, Math.min(PatchFormat.IO_BYTES, bytes.size() - at));
        }
        return true;
    }

    private int chooseMethod(Section content) throws IOException {
        double ratio = content.size() < MIN_COMPRESSED_BYTES ? 1 : probeRatio(content);
        if (ratio > MAX_DEFLATE_RATIO) {
            return PatchFormat.STORED;
        }
        return ratio <= MAX_LZMA_RATIO && content.size() <= fastBudgetBytes ? PatchFormat.LZMA2 : PatchFormat.DEFLATE;
    }

    /** Estimates to which fraction of its length Deflate would shrink the content. */
    static double probeRatio(Section content) throws IOException {
        Section probes = new Section();
        int stride = Math.max(PROBE_BYTES, content.size() / PROBES);
        for (int at = 0; at < content.size(); at += stride) {
            probes.write(content.array(), at, Math.min(PROBE_BYTES, content.size() - at));
        }
        return Math.min(1, (double) deflate(probes).size() / Math.max(1, probes.size()));
    }

    private static Section deflate(Section content) throws IOException {
        Section packed = bufferFor(content);
        try (Deflater deflater = new Deflater(DEFLATE_LEVEL, true);
                OutputStream out = new DeflaterOutputStream(packed, deflater, PROBE_BYTES)) {
            content.writeTo(out);
        }
        return packed;
    }

    private Section packLzma(Section content) throws IOException {
        boolean thorough = content.size() <= thoroughBudgetBytes;
        if (thorough) {
            thoroughBudgetBytes -= content.size();
        } else {
            fastBudgetBytes -= content.size();
        }
        LZMA2Options options = new LZMA2Options(thorough ? THOROUGH_PRESET : FAST_PRESET);
        options.setDictSize(PatchFormat.dictionaryBytes(content.size()));
        options.setPb(0);
        Section packed = bufferFor(content);
        try (OutputStream out = options.getOutputStream(new FinishableWrapperOutputStream(packed))) {
            for (int at = 0; at < content.size(); at += PatchFormat.IO_BYTES) {
                heartbeat.run();
                out.write(content.array(), at, Math.min(PatchFormat.IO_BYTES, content.size() - at));
            }
        }
        return packed;
    }

    /** The margin keeps the buffer from doubling when compression makes the content slightly longer. */
    private static Section bufferFor(Section content) {
        return new Section(content.size() + content.size() / 256);
    }
}
