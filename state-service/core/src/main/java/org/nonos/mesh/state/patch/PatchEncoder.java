package org.nonos.mesh.state.patch;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongConsumer;

/** Makes a patch in less than 100 MB of memory, and in time that is linear in the lengths of base and target. */
public final class PatchEncoder {

    private static final int SAMPLES = 64;
    private static final int MIN_SAMPLE_BYTES = 16 << 10;
    private static final int ANCHORS_PER_SAMPLE = 16;

    /** A few samples may hit the only changes by chance, so this many are not held against the patch. */
    private static final int FORGIVEN_SAMPLES = 3;

    private static final int DENSE_SPACING_BYTES = 8;

    /** An index with this spacing is cheap, and finds the long copies that make up nearly all of a small change. */
    private static final int SPARSE_SPACING_BYTES = 2 << 10;

    /** A base of this length is indexed densely in a few hundredths of a second. */
    private static final long MIN_SPARSE_BASE_BYTES = 4 << 20;

    /** A patch of this length arrives in one round trip, so a denser search would save the followers little. */
    private static final int SMALL_PATCH_BYTES = 128 << 10;

    /** A patch of this length fits into one padded answer, so no search can save the followers anything. */
    private static final int ONE_ANSWER_BYTES = 64 << 10;

    /** The dense search is left out only if it would read at least this many bytes for each byte that it could save. */
    private static final int BASE_BYTES_PER_PATCH_BYTE = 512;

    private final BaseIndex index;
    private final CachedBase base;
    private final RandomBytes target;
    private final byte[] window;

    /** The latest copy lay this much further into the base than into the target. The next window tries that first. */
    private long displacement;

    private long doneBytes;

    private PatchEncoder(BaseIndex index, RandomBytes base, RandomBytes target) {
        this.index = index;
        this.base = new CachedBase(base);
        this.target = target;
        window = new byte[(int) Math.min(target.length(), PatchFormat.WINDOW_BYTES)];
    }

    /**
     * Writes a patch of at most {@code maxBytes} that turns the base into the target. Each may have up to 1 TiB. The
     * stream stays open.
     *
     * @param progress is told how many bytes of the target are done, which is zero while the base is being indexed; it
     *     may throw to cancel the work
     * @return false if the patch would be longer, or if samples of the target predict so; the output is then useless
     */
    public static boolean encode(
            RandomBytes base, RandomBytes target, long maxBytes, OutputStream patch, LongConsumer progress)
            throws IOException {
        if (base.length() >= MIN_SPARSE_BASE_BYTES) {
            long goodEnoughBytes =
                    Math.clamp(base.length() / BASE_BYTES_PER_PATCH_BYTE, ONE_ANSWER_BYTES, SMALL_PATCH_BYTES);
            Section small = new Section();
            PatchEncoder sparse =
                    new PatchEncoder(BaseIndex.of(base, SPARSE_SPACING_BYTES, () -> progress.accept(0)), base, target);
            // The limit on the sections ends the attempt at a large change before that change has been compressed in
            // vain.
            if (sparse.write(
                    small,
                    Math.min(maxBytes, goodEnoughBytes),
                    8L * SMALL_PATCH_BYTES + target.length() / 256,
                    _ -> progress.accept(0))) {
                small.writeTo(patch);
                progress.accept(target.length());
                return true;
            }
        }
        PatchEncoder dense =
                new PatchEncoder(BaseIndex.of(base, DENSE_SPACING_BYTES, () -> progress.accept(0)), base, target);
        return dense.optimisticBytes() <= maxBytes && dense.write(patch, maxBytes, Long.MAX_VALUE, progress);
    }

    /** Estimates the patch's length from below. A short target is not worth sampling. */
    private long optimisticBytes() throws IOException {
        int sampleBytes = Math.max(MIN_SAMPLE_BYTES, ANCHORS_PER_SAMPLE * index.spacingBytes());
        long stride = target.length() / SAMPLES;
        if (stride < 2L * sampleBytes) {
            return 0;
        }
        // Uneven offsets keep the samples from hitting the same part of every record in regular content.
        SplittableRandom jitter = new SplittableRandom(target.length());
        double ratios = 0;
        for (int i = 0; i < SAMPLES; i++) {
            double ratio = 0;
            for (Section section : sections(i * stride + jitter.nextLong(stride - sampleBytes), sampleBytes)) {
                ratio += SectionWriter.probeRatio(section) * section.size() / sampleBytes;
            }
            // Content that shrinks in a short sample shrinks more in a whole window, whereas noise does not.
            ratios += ratio * ratio;
        }
        displacement = 0;
        return (long) ((ratios - FORGIVEN_SAMPLES) * stride);
    }

    /** @param maxSectionBytes limits the length of all sections before they are compressed */
    private boolean write(OutputStream patch, long maxBytes, long maxSectionBytes, LongConsumer progress)
            throws IOException {
        Section header = new Section();
        header.write(PatchFormat.VERSION);
        Varints.write(header, base.length());
        Varints.write(header, target.length());
        SectionWriter writer = new SectionWriter(patch, maxBytes, () -> progress.accept(doneBytes));
        if (!writer.writeRaw(header)) {
            return false;
        }
        long sectionBytes = 0;
        while (doneBytes < target.length()) {
            int length = (int) Math.min(window.length, target.length() - doneBytes);
            for (Section section : sections(doneBytes, length)) {
                sectionBytes += section.size();
                if (sectionBytes > maxSectionBytes || !writer.write(section)) {
                    return false;
                }
            }
            doneBytes += length;
            progress.accept(doneBytes);
        }
        return true;
    }

    private List<Section> sections(long offset, int length) throws IOException {
        for (int at = 0; at < length; at += PatchFormat.IO_BYTES) {
            target.read(offset + at, window, at, Math.min(PatchFormat.IO_BYTES, length - at));
        }
        WindowSections sections = new WindowSections(base, window, length, offset);
        displacement = new CopyFinder(index, base, window, length, sections).run(offset + displacement) - offset;
        return sections.finish();
    }
}
