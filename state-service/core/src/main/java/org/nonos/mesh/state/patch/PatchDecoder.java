package org.nonos.mesh.state.patch;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;

/** Applies a patch of unknown origin. It holds at most 19 MiB, and its work is linear in the target's length. */
public final class PatchDecoder {

    private PatchDecoder() {}

    /**
     * Writes at most {@code targetLength} bytes, and closes neither stream. A patch has no checksum, so the caller must
     * verify the result.
     *
     * @return the reason if the patch is malformed, in which case the output must be discarded
     * @throws IOException only if the base or one of the streams throws it
     */
    public static Optional<String> apply(RandomBytes base, InputStream patch, long targetLength, OutputStream target)
            throws IOException {
        InputStream in = new BufferedInputStream(patch);
        OutputStream out = new BufferedOutputStream(target, Math.clamp(targetLength, 1, PatchFormat.IO_BYTES));
        try {
            MalformedPatch.require(in.read() == PatchFormat.VERSION, "the patch has an unknown format version");
            MalformedPatch.require(Varints.read(in) == base.length(), "the patch is for a base of another length");
            MalformedPatch.require(Varints.read(in) == targetLength, "the patch is for a target of another length");
            for (long offset = 0; offset < targetLength; offset += PatchFormat.WINDOW_BYTES) {
                int length = (int) Math.min(PatchFormat.WINDOW_BYTES, targetLength - offset);
                new WindowDecoder(base, in, length, out).decode(offset);
            }
            MalformedPatch.require(in.read() < 0, "the patch continues after its last window");
            out.flush();
            return Optional.empty();
        } catch (MalformedPatch malformed) {
            return Optional.of(String.valueOf(malformed.getMessage()));
        }
    }
}
