package org.nonos.mesh.tests.rollout;

import java.util.Map;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * One release as its publisher has made it.
 *
 * @param number counts the releases in the order of their publication
 * @param proved whether the release has a proof under {@link #KEY}
 * @param bareZip whether the publisher has released a ZIP file by mistake, and not a folder
 */
record Published(int number, Bytes32 id, String content, boolean proved, boolean bareZip) {
    static final String KEY = "groth16:" + "a".repeat(64) + "@1,2";
    static final String MISTYPED_KEY = "groth16:" + "a".repeat(64) + "@2,1";
    static final int MIN_BYTES = 6_000;
    static final int MAX_BYTES = 10_000;

    int bytes() {
        return content.length();
    }

    /** Returns the files of a folder with this content. One file never changes, one always does, and one changes its name. */
    static Map<String, String> filesOf(String content) {
        int half = content.length() / 2;
        return Map.of(
                "licence",
                "unchanged",
                "main",
                content.substring(0, half),
                "data/" + content.substring(0, 8),
                content.substring(half));
    }

    @Override
    public String toString() {
        return "release " + number + (proved ? "" : " (unproved)");
    }
}
