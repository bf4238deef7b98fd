package org.nonos.mesh.ctl.get;

import java.io.EOFException;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.ctl.client.Download;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.install.unpack.BufferedArchive;

/** Reads a capsule from a node as an archive. */
public final class CapsuleArchives {

    private static final int LOCAL_WINDOW_BYTES = 4 << 20;

    /** Each request for bytes that the node lacks waits for other nodes, so those requests are larger. */
    private static final int REMOTE_WINDOW_BYTES = 16 << 20;

    private CapsuleArchives() {}

    /** Reads a capsule that the node has fetched. */
    public static BufferedArchive held(NodeClient client, CapsuleJson capsule) {
        return new BufferedArchive(ranges(client, capsule), capsule.length(), LOCAL_WINDOW_BYTES);
    }

    /** Reads a capsule that the node may lack. The node then fetches only the ranges that are read. */
    static BufferedArchive remote(NodeClient client, CapsuleJson capsule) {
        return new BufferedArchive(ranges(client, capsule), capsule.length(), REMOTE_WINDOW_BYTES);
    }

    private static BufferedArchive.Source ranges(NodeClient client, CapsuleJson capsule) {
        return (position, target, length) -> {
            try (Download download = client.download(CapsuleApi.range(capsule.capsuleId(), position, length))) {
                if (download.stream().readNBytes(target, 0, length) < length) {
                    throw new EOFException("the node sent fewer bytes of the capsule than were asked for");
                }
            }
        };
    }
}
