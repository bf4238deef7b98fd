package org.nonos.mesh.state.patch;

import org.tukaani.xz.LZMA2Options;

/** Holds the constants that the encoder and the decoder share. */
final class PatchFormat {

    static final int VERSION = 1;

    /** Every window but the last yields this many bytes of the target. */
    static final int WINDOW_BYTES = 8 << 20;

    /** This minimum bounds how often a patch can make the decoder read the base. */
    static final int MIN_COPY_BYTES = 8;

    /** No single read or write is longer than this. */
    static final int IO_BYTES = 64 << 10;

    static final int STORED = 0;
    static final int DEFLATE = 1;
    static final int LZMA2 = 2;

    private static final int MAX_DICTIONARY_BYTES = 2 << 20;

    private PatchFormat() {}

    static int dictionaryBytes(int sectionBytes) {
        return Math.clamp(sectionBytes, LZMA2Options.DICT_SIZE_MIN, MAX_DICTIONARY_BYTES);
    }
}
