package org.nonos.mesh.tests.rollout;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneOwner;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneRecovery;
import org.nonos.mesh.ctl.publish.FolderCapsule;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.zone.LabelTarget;
import org.nonos.mesh.zone.ZoneLink;

/** The publisher's node, and the record of what she has done. She prunes all but her last few releases. */
final class Publisher {
    static final LabelName NAME = LabelName.parse("stable.shop").asOptional().orElseThrow();

    private static final String ZONE = NAME.zone().text();
    private static final int MAX_HELD = 6;

    private final Machine machine;
    private final Network network;
    private final RandomGenerator random;
    private final Map<Bytes32, Published> releases = new HashMap<>();
    private final List<Published> held = new ArrayList<>();
    private Optional<Published> label = Optional.empty();
    private long changedAtMillis;
    private long leftAtMillis;
    private String link = "";
    private Optional<Maintainers> maintainers = Optional.empty();

    Publisher(Machine machine, RandomGenerator random) {
        this.machine = machine;
        this.network = machine.network;
        this.random = random;
    }

    /** Creates the maintainers, who then approve each move of the label to a proved release. */
    Maintainers appointMaintainers() {
        maintainers = Optional.of(new Maintainers(machine, random));
        return maintainers.get();
    }

    Optional<Maintainers.Decision> approvalIn(Bytes32 companion) {
        return maintainers.flatMap(it -> it.decisionIn(companion));
    }

    /** Returns the length of the longest companion. */
    long companionBytes() {
        return maintainers.map(Maintainers::longestBytes).orElse(0);
    }

    /** Signs a head with any release and companion, as a thief of the zone's key can too. */
    void write(Published release, Bytes32 companion) {
        network.settle();
        machine.zone
                .roles
                .owner()
                .setLabels(
                        ZoneOwner.target(machine.zone.owned(ZONE)),
                        Map.of(
                                NAME.label(),
                                Optional.of(new LabelTarget.Capsule(release.id())),
                                Maintainers.LABEL,
                                Optional.of(new LabelTarget.Capsule(companion))));
        changed(Optional.of(release));
    }

    /** Publishes a capsule that no label names and that is never pruned. */
    Published publishUnrelated() {
        return publish("unrelated", false, false);
    }

    void publishRelease(boolean proved, boolean bareZip) {
        held.add(publish(bareZip ? "shop.zip" : "shop" + FolderCapsule.ENDING, proved, bareZip));
        point(held.getLast());
        if (held.size() > MAX_HELD) {
            machine.state.step(new StateInput.Remove(held.removeFirst().id(), _ -> true));
        }
        network.settle();
    }

    private Published publish(String name, boolean proved, boolean bareZip) {
        // A manifest dates its capsule to the minute, and a person does not release more often.
        network.skip(Intervals.MINUTE);
        byte[] bytes = new byte[random.nextInt(Published.MIN_BYTES, Published.MAX_BYTES + 1) / 2];
        random.nextBytes(bytes);
        String content = HexFormat.of().formatHex(bytes);
        Published release = new Published(
                releases.size(), machine.state.publish(name, content.getBytes(US_ASCII)), content, proved, bareZip);
        releases.put(release.id(), release);
        return release;
    }

    /** Points the label at one of the releases before the newest. Repeating this can also move the label forward again. */
    void rollBack() {
        point(held.get(Math.max(0, held.size() - 2 - random.nextInt(3))));
    }

    void restoreLabel() {
        if (label.isEmpty()) {
            point(held.getLast());
        }
    }

    private void point(Published release) {
        if (maintainers.isPresent() && release.proved()) {
            write(release, maintainers.get().approve(release));
            return;
        }
        machine.zone.setLabel(ZONE, NAME.label().text(), release.id().hex());
        link = ZoneLink.to(machine.zone.owned(ZONE).address()).secretText();
        changed(Optional.of(release));
    }

    void removeLabel() {
        if (label.isPresent()) {
            machine.zone
                    .roles
                    .owner()
                    .setLabel(
                            machine.zone.roles.owner().target(Optional.of(machine.zone.roles.ownName(ZONE))),
                            NAME.label(),
                            Optional.empty());
            changed(Optional.empty());
        }
    }

    /** Returns false if the node refuses, which it does while too many of the zone's directories are cut off. */
    boolean replaceKey() {
        try {
            machine.zone.rotate(
                    machine.zone.roles.owned().root(machine.zone.owned(ZONE).hash()), ZONE, ZoneRecovery.Choice.NONE);
        } catch (ZoneFailure e) {
            assertThat(e.reason()).isEqualTo(ZoneFailure.Reason.UNREACHABLE);
            return false;
        }
        changed(label);
        return true;
    }

    private void changed(Optional<Published> next) {
        label = next;
        changedAtMillis = network.nowMillis();
        network.skip(Intervals.SECOND);
    }

    void leave() {
        restoreLabel();
        leftAtMillis = network.nowMillis();
        machine.stop();
    }

    void comeBack() {
        machine.restart();
        network.settle();
    }

    boolean isPresent() {
        return machine.isReachable();
    }

    long absentMillis() {
        return isPresent() ? 0 : network.nowMillis() - leftAtMillis;
    }

    long unchangedMillis() {
        return network.nowMillis() - changedAtMillis;
    }

    boolean offers(Published release) {
        return isPresent() && held.contains(release);
    }

    List<Published> held() {
        return List.copyOf(held);
    }

    Optional<Published> label() {
        return label;
    }

    Published release(Bytes32 capsule) {
        return Objects.requireNonNull(releases.get(capsule), "the publisher has never made this capsule");
    }

    String link() {
        return link;
    }
}
