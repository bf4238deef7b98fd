package org.nonos.mesh.apps.releases.label;

import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/**
 * Says how many bytes a follower downloads for a release, including the padding. A figure is 0 if it is unknown.
 *
 * @param updateBytes applies to a follower that has the label's previous capsule
 */
public record ReleaseCost(long updateBytes, long firstDownloadBytes, long unpatchedBytes) {
    public static final ReleaseCost UNKNOWN = new ReleaseCost(0, 0, 0);

    /** Returns whether a follower of the previous capsule gets a patch from that capsule. */
    public boolean hasUpdate() {
        return updateBytes > 0 && updateBytes < firstDownloadBytes;
    }

    /** Returns whether the move has an update, but first downloads get the uncompressed capsule. */
    public boolean lacksCompressedCopy() {
        return hasUpdate() && firstDownloadBytes == unpatchedBytes;
    }

    boolean isPatched() {
        return (updateBytes > 0 ? updateBytes : firstDownloadBytes) < unpatchedBytes;
    }

    void write(ByteWriter out) {
        out.u63(updateBytes).u63(firstDownloadBytes).u63(unpatchedBytes);
    }

    static ReleaseCost read(ByteReader in) {
        return new ReleaseCost(in.u63(), in.u63(), in.u63());
    }
}
