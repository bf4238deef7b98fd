package org.nonos.mesh.apps.hosting.service.runtime;

import java.io.ByteArrayOutputStream;

/** The last of what a web capsule wrote to standard error: half a mebibyte at least, and one at most. */
final class CapsuleLog {
    private static final int MOST_BYTES = 1 << 20;

    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();

    synchronized void add(byte[] bytes) {
        kept.writeBytes(bytes);
        if (kept.size() > MOST_BYTES) {
            byte[] all = kept.toByteArray();
            kept.reset();
            kept.write(all, all.length - MOST_BYTES / 2, MOST_BYTES / 2);
        }
    }

    synchronized byte[] bytes() {
        return kept.toByteArray();
    }
}
