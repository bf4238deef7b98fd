package org.nonos.mesh.apps.sharing.zone.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.message.HolderRecords;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.zone.ZoneHead;

/** Strangers take all that they can, and a ticket holder shares. */
class FloodTest extends WithMesh {

    @Test
    void everyTicketedZoneIsListedThoughStrangersAndAHostileMirrorFillTheDirectory() {
        mesh.encodes = false;
        VirtualNode directory = mesh.add(new ZoneLimits(0, 10, 32, 64, true));
        VirtualNode attacker = mesh.add();
        mirror.invite(owner, MB);
        flood(attacker, directory, 16);
        List<String> links = List.of(owner.share("", FIRST), owner.share("", SECOND));
        String stranger = reader.share("", FIRST);
        mesh.advance(10 * Intervals.SECOND);
        flood(attacker, directory, 6);
        assertThat(directory.roles.directory().find(reader.owned(stranger).hash()))
                .isEmpty();
        directory.restart();
        flood(attacker, directory, 1);
        assertThat(links)
                .allMatch(it ->
                        directory.roles.directory().find(owner.owned(it).hash()).isPresent());
        assertThat(directory.roles.directory().size())
                .as("ten, and a fifth of that for each mirror")
                .isEqualTo(14);
    }

    private void flood(VirtualNode attacker, VirtualNode directory, int heads) {
        for (int i = 0; i < heads; i++) {
            ZoneHead head = attacker.owned(attacker.share("", THIRD)).head();
            directory
                    .roles
                    .directory()
                    .put(
                            head,
                            List.of(
                                    HolderRecords.voucher(
                                            head,
                                            mesh.nowMillis(),
                                            new IdentityKey(mesh.bytes(IdentityKey.SEED_BYTES))),
                                    HolderRecords.sign(head, mesh.nowMillis(), mirror.context.signer()),
                                    HolderRecords.voucher(head, mesh.nowMillis(), attacker.context.signer())));
        }
    }

    @Test
    void strangersLeaveATicketItsRoomOnADiskThatIsSmallerThanTheOpenQuota() {
        VirtualNode open = mesh.addOpenMirrors(1, 100L * MB).getFirst();
        open.diskBytes = MB;
        open.restart();
        open.invite(owner, 400_000);
        assertThat(Stream.generate(() -> reader.share("", FIRST)).limit(14).filter(open::holds))
                .hasSizeBetween(6, 8);
        assertThat(Stream.generate(() -> owner.share("", SECOND)).limit(4)).allMatch(open::holds);
    }
}
