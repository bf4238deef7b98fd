package org.nonos.mesh.apps.releases.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.VirtualMesh;
import org.nonos.mesh.apps.sharing.zone.node.VirtualNode;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.apps.sharing.zone.store.CarriedHeads;
import org.nonos.mesh.protocol.capsule.CapsuleDescription;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.file.FileRecords;
import org.nonos.mesh.rollout.signal.CarrierSignals;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.ZoneHead;

/** The device is cut off from the owner, so it knows only what files have brought. */
@Tag("slow")
class HeadCheckTest {

    private static final IdentityKey PUBLISHER = new IdentityKey(new byte[32]);

    private VirtualMesh mesh;
    private VirtualNode owner;
    private VirtualNode device;

    @BeforeEach
    void start(@TempDir Path folder) {
        mesh = new VirtualMesh(folder, 1);
        mesh.encodes = false;
        owner = mesh.add();
        mesh.add();
        device = mesh.visitor();
    }

    @Test
    void aFileIsTakenUntilItsLabelExpires() {
        FileRecords file = release("stable", "1");
        long lifeMillis = head(file).expiresAtMillis() - mesh.nowMillis();

        device.clockAheadMillis = lifeMillis - 1;
        assertThat(admit(file, true)).isEqualTo(head(file));
        device.clockAheadMillis = lifeMillis;
        assertThatThrownBy(() -> admit(file, true)).hasMessageContaining("expired on");
    }

    @Test
    void aClockThatIsDaysBehindIsNamed() {
        FileRecords file = release("stable", "1");

        device.clockAheadMillis = -Intervals.HOUR;
        assertThat(admit(file, true)).isEqualTo(head(file));
        device.clockAheadMillis = -2 * Intervals.DAY;
        assertThat(admit(file, true)).as("a running node doubts the jump").isEqualTo(head(file));
        device.restart();
        assertThatThrownBy(() -> admit(file, true)).hasMessageContaining("clock");
    }

    @Test
    void anEarlierFileIsTakenOnlyWhileItsLabelHasNotMoved() {
        FileRecords stable = release("stable", "1");
        FileRecords canary = release("canary", "2");
        carry(canary);

        assertThat(admit(stable, true)).isEqualTo(head(canary));
        assertThatThrownBy(() -> admit(stable, false)).hasMessageContaining("The file is old");
        carry(release("stable", "3"));
        assertThatThrownBy(() -> admit(stable, true)).hasMessageContaining("The file is old");
    }

    @Test
    void aTrueHeadWithAnotherCapsuleIsRefused() {
        FileRecords file = release("stable", "1");
        FileRecords forged = new FileRecords(file.label(), Optional.empty(), capsule("forged"));

        assertThatThrownBy(() -> admit(forged, true)).hasMessageContaining("does not name its capsules");
    }

    @Test
    void aDeniedZoneIsRefusedAndLosesItsHead() {
        FileRecords file = release("stable", "1");
        carry(file);
        device.roles.deny(List.of(head(file).zone().hash()));

        assertThatThrownBy(() -> admit(file, true)).isInstanceOf(ZoneFailure.class);
        assertThat(device.roles.resolver().carried().find(head(file).zone().hash()))
                .isEmpty();
    }

    private ZoneHead admit(FileRecords file, boolean withLink) {
        return new HeadCheck(device.context, device.roles)
                .admit(file, Optional.of(owner.owned("shop").address()).filter(_ -> withLink));
    }

    private void carry(FileRecords file) {
        device.roles.resolver().carried().put(new CarriedHeads.Carried(head(file), mesh.nowMillis(), true));
    }

    private static ZoneHead head(FileRecords file) {
        return file.label().orElseThrow().head();
    }

    private FileRecords release(String label, String version) {
        FileRecords.Capsule capsule = capsule(version);
        owner.setLabel("shop", label, capsule.id().hex());
        OwnedZone zone = owner.owned("shop");
        return new FileRecords(
                Optional.of(new FileRecords.Labelled(
                        zone.published(), new Label(label), CarrierSignals.of(zone.address()))),
                Optional.empty(),
                capsule);
    }

    private static FileRecords.Capsule capsule(String version) {
        CapsuleDescription description = new CapsuleDescription(
                PUBLISHER.nodeId(), 1, 1, Coding.FOUR_PLUS_TWO, Bytes32.ZERO, List.of(), "shop", version, false);
        return new FileRecords.Capsule(Manifest.sign(description, PUBLISHER), List.of());
    }
}
