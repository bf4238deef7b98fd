package org.nonos.mesh.tests.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.apps.sharing.zone.owner.OwnerWarning;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneStatus;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneLink;
import org.nonos.mesh.zone.ZoneVersion;

/** What the owner was told about one link. Files are maps from path to text. */
final class Told {
    /** What the user has chosen for browsers. */
    enum Web {
        OFF,
        ON,
        /** Browsers may be served, but nothing promises it: a backup was restored, a ticket was revoked, or a command failed. */
        UNSURE
    }

    final ZoneAddress address;
    final String link;

    /** All that was ever meant to be under the link. Nothing else may be read, so nothing that was excluded. */
    final Set<Map<String, String>> intended = new HashSet<>();

    /** What was last called mirrored, and what has been tried since. */
    final Set<Map<String, String>> possible = new HashSet<>();

    /** Until then, one of the possible versions can be read from the mirror. */
    long availableUntilMillis;

    /** The user has asked for a withdrawal, and the node has called it complete. */
    boolean withdrawn;

    /** The user has asked for a withdrawal, and no backup has been restored since. */
    boolean withdrawing;

    /** The packs of all versions that the owner has signed. */
    final Set<Bytes32> packs = new HashSet<>();

    /** The packs that a share with --fresh has replaced, until the node calls that share complete. */
    final Set<Bytes32> purging = new HashSet<>();

    /** No version that needs one of these packs may be read. */
    final Set<Bytes32> purged = new HashSet<>();

    Web web = Web.OFF;

    /** The recovery secrets of a backup that was said not to open this zone. */
    List<Bytes32> closedTo = List.of();

    /** The owner runs on a backup that lacks the last mirrored version, and has not chosen what to do about that. */
    boolean behind;

    /** The highest that the reader has seen. */
    ZoneVersion seen = ZoneVersion.FIRST;

    Told(ZoneAddress address) {
        this.address = address;
        this.link = ZoneLink.to(address).secretText();
    }

    void tried(Map<String, String> files) {
        intended.add(files);
        if (!behind) {
            possible.add(files);
        }
    }

    void mirrored(Map<String, String> files, long untilMillis) {
        assertThat(withdrawn).as("a withdrawn link is called available").isFalse();
        assertThat(possible).as("replaced without a choice").contains(files);
        possible.retainAll(Set.of(files));
        availableUntilMillis = untilMillis;
    }

    /** Takes note of what {@code mesh zone show} says. Whenever a command ends with status 0, these conditions hold. */
    void shown(OwnedZone zone, ZoneStatus status) {
        packs.addAll(zone.head().packs());
        withdrawn |= withdrawing
                && status.state() == ZoneStatus.State.WITHDRAWN
                && status.problems().isEmpty();
        if (status.overtaken() || !Collections.disjoint(purging, zone.head().packs())) {
            // The fresh version has yielded to another, and the node says so.
            purging.clear();
        } else if (isShared(status)
                && status.problems().stream().noneMatch(it -> it.kind() == OwnerWarning.Kind.PURGE_UNCONFIRMED)) {
            purged.addAll(purging);
            purging.clear();
        }
    }

    static boolean isShared(ZoneStatus status) {
        return status.state() == ZoneStatus.State.MIRRORED || status.state() == ZoneStatus.State.LOCAL;
    }

    /** A head that asks for no copies, or that expires sooner, limits an earlier promise. */
    void limitBy(ZoneHead head, long nowMillis) {
        if (head.isWithdrawn()) {
            return;
        }
        availableUntilMillis =
                Math.min(availableUntilMillis, nowMillis + head.expiresAtMillis() - head.signedAtMillis());
        if (head.copies() == 0) {
            unpromised();
        }
    }

    void doubtWeb() {
        web = web == Web.ON ? Web.UNSURE : web;
    }

    /** After the user has given the copy up, or was told that there is none. */
    void unpromised() {
        availableUntilMillis = 0;
        behind = false;
        possible.addAll(intended);
    }
}
