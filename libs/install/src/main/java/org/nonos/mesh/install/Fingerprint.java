package org.nonos.mesh.install;

import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/** Computes a file's size and two checksums. They are meant to notice the user's edits, not forgeries. */
final class Fingerprint {

    private final CRC32 first = new CRC32();
    private final CRC32C second = new CRC32C();
    private long bytes;

    void update(byte[] block, int length) {
        first.update(block, 0, length);
        second.update(block, 0, length);
        bytes += length;
    }

    String text() {
        return bytes + ":" + Long.toHexString((first.getValue() << 32) | second.getValue());
    }
}
