package org.nonos.mesh.apps.sharing.zone.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneHistory;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneStatus;

/** Kills a node before its first write, then before its second, and so on, until an update runs to its end. */
class CrashTest extends WithMesh {

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("slow")
    void aKillAtAnyWriteLosesNothingAcknowledged(boolean killOwner) {
        mirror.invite(owner, 100 * MB);
        byte[] before = mesh.bytes(100_000);
        String link = owner.share("blog", before);
        VirtualNode victim = killOwner ? owner : mirror;
        int writes = 0;
        for (boolean killed = true; killed; writes++) {
            byte[] next = mesh.bytes(100_000);
            victim.writesUntilKilled = writes;
            boolean acknowledged = tryToShare(next);
            killed = !victim.online;
            mirror.restart();
            boolean mirrored = acknowledged && owner.status(link).state() == ZoneStatus.State.MIRRORED;
            owner.online = false;
            assertThat(reader.get(link)).as("killed before write %d", writes).isIn(next, mirrored ? next : before);

            owner.restart();
            mesh.advance(2, Intervals.DAY);
            mesh.advance(ZoneHistory.KEPT_MILLIS);
            assertThat(owner.status(link).state()).isEqualTo(ZoneStatus.State.MIRRORED);
            assertThat(owner.folder().resolve("zones/own-packs").toFile().list())
                    .hasSize(1);
            before = reader.get(link);
            assertThat(before).isEqualTo(acknowledged ? next : owner.get(link));
        }
        assertThat(writes).isGreaterThan(6);
    }

    private boolean tryToShare(byte[] content) {
        try {
            owner.share("blog", content);
            return true;
        } catch (VirtualNode.Killed e) {
            return false;
        }
    }
}
