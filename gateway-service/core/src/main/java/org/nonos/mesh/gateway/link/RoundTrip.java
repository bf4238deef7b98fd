package org.nonos.mesh.gateway.link;

/** Estimates a link's round trip from its pings. A link is pinged seldom, so each sample must count for much. One thread writes, and any may read. */
public final class RoundTrip {
    /** Both nodes are often busy with their start when a link begins, so the shortest of the first samples counts. */
    private static final int FIRST_SAMPLES = 3;

    private static final int JITTER_MICROS = 10_000;

    private int samples;
    private int doubtedMicros;
    private volatile int micros;

    /** A busy machine can only lengthen a sample. A shorter one is therefore believed at once, and a longer one by half, or fully if the next one confirms it. */
    public void measured(long sampleMicros) {
        int sample = Math.clamp(sampleMicros, 1, Integer.MAX_VALUE);
        int before = micros;
        if (isInDoubt()) {
            micros = Math.min(sample, doubtedMicros);
            doubtedMicros = 0;
        } else if (before == 0 || sample < before) {
            micros = sample;
        } else if (!wantsSample()) {
            doubtedMicros = sample - before > Math.max(before / 2, JITTER_MICROS) ? sample : 0;
            micros = before + (sample - before) / 2;
        }
        samples = Math.min(FIRST_SAMPLES, samples + 1);
    }

    /** Returns whether the last sample was so much longer that a second one should follow at once. */
    public boolean isInDoubt() {
        return doubtedMicros != 0;
    }

    public boolean wantsSample() {
        return samples < FIRST_SAMPLES;
    }

    /** Returns 0 before the first sample. */
    public int micros() {
        return micros;
    }
}
