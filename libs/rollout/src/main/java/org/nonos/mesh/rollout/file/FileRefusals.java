package org.nonos.mesh.rollout.file;

import org.nonos.mesh.protocol.wire.Decoded;

/** Words the faults that a release file can get on its way. */
final class FileRefusals {

    private FileRefusals() {}

    static <T> Decoded<T> cutOff() {
        return Decoded.refused("cut-off", "the file is cut off; copy it again");
    }

    static <T> Decoded<T> cutOff(long actualBytes, long expectedBytes) {
        return Decoded.refused(
                "cut-off",
                "the file is cut off after " + actualBytes + " of " + expectedBytes + " bytes; copy it again");
    }

    static <T> Decoded<T> overlong() {
        return Decoded.refused("altered", "the file was altered, and has further bytes after its end; copy it again");
    }

    static <T> Decoded<T> altered() {
        return Decoded.refused("altered", "the file was damaged or altered after it was written; copy it again");
    }
}
