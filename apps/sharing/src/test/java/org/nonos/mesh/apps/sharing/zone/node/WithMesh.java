package org.nonos.mesh.apps.sharing.zone.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.apps.sharing.zone.remote.MirrorClient;

/** An owner, a mirror that has invited nobody yet, and a reader, each with a real folder. */
public abstract class WithMesh {
    public static final int MB = 1_000_000;
    protected static final byte[] FIRST = {1};
    protected static final byte[] SECOND = {2};
    protected static final byte[] THIRD = {3};

    @TempDir
    public Path temp;

    public VirtualMesh mesh;
    public VirtualNode owner;
    public VirtualNode mirror;
    public VirtualNode reader;

    @BeforeEach
    public void start() {
        mesh = new VirtualMesh(temp, 1);
        owner = mesh.add();
        mirror = mesh.add();
        reader = mesh.add();
    }

    public static void assertFails(ZoneFailure.Reason reason, Runnable work) {
        assertThatThrownBy(work::run)
                .isInstanceOfSatisfying(
                        ZoneFailure.class,
                        e -> assertThat(e.reason()).as(e.sentence()).isEqualTo(reason));
    }

    static ZoneReply corrupt(ZoneReply reply) {
        if (reply instanceof ZoneReply.Chunk(PackChunk chunk)) {
            chunk.bytes()[PackChunk.PROOF_BYTES] ^= 1;
        }
        return reply;
    }

    /** As anybody who has the head and its packs could. */
    MirrorClient.Result upload(String link, VirtualNode to) {
        return new MirrorClient(
                        owner.context,
                        owner.network,
                        Isolation.PUBLIC,
                        owner.storage.ownPacks(),
                        owner.owned(link).head())
                .keep(to.id, ZoneRequest.Mode.UPLOAD, new byte[0], (_, _) -> {});
    }
}
