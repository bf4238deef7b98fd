package org.nonos.mesh.apps.sharing.zone.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.owner.OwnerWarning;
import org.nonos.mesh.apps.sharing.zone.owner.OwnerWarning.Kind;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneOwner;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.LabelTarget;
import org.nonos.mesh.zone.Resolution;

/** The owner is told until another node has a change of her labels, and before her renewals have failed for too long. */
class LabelDeliveryTest extends WithMesh {
    private static final String OLD = "a".repeat(64);
    private static final String NEW = "b".repeat(64);

    private List<Kind> warnings() {
        return owner.status("shop").problems().stream().map(OwnerWarning::kind).toList();
    }

    private void connect(boolean connected) {
        owner.partition = connected ? 0 : 1;
        owner.unlinked = !connected;
        mesh.discover();
    }

    private Resolution readerSees() {
        return reader.roles
                .resolver()
                .resolve("stable." + owner.owned("shop").address().secretText(), false);
    }

    private static Resolution capsule(String id) {
        return new Resolution.Target(
                new LabelTarget.Capsule(Bytes32.parseHex(id).asOptional().orElseThrow()), "");
    }

    @Test
    void aLabelThatOtherNodesHaveTakenCausesNoWarningEvenAfterARestart() {
        owner.setLabel("shop", "stable", OLD);
        assertThat(warnings()).isEmpty();

        connect(false);
        owner.restart();
        assertThat(warnings()).isEmpty();
    }

    @Test
    void aChangeThatReachesNobodyIsReportedUntilItArrives() {
        owner.setLabel("shop", "stable", OLD);
        connect(false);
        owner.setLabel("shop", "stable", NEW);
        assertThat(warnings()).containsExactly(Kind.LABELS_UNDELIVERED);
        owner.restart();
        assertThat(warnings()).containsExactly(Kind.LABELS_UNDELIVERED);
        mesh.advance(3, Intervals.DAY);
        assertThat(warnings()).containsExactly(Kind.LABELS_UNDELIVERED);
        assertThat(readerSees()).isEqualTo(capsule(OLD));

        connect(true);
        mesh.advance(5, Intervals.SECOND);

        assertThat(warnings()).isEmpty();
        assertThat(readerSees()).isEqualTo(capsule(NEW));
    }

    @Test
    void theNodeKeepsTryingWhileItsPeersDoNotAnswer() {
        owner.partition = 1;
        mesh.discover();
        owner.setLabel("shop", "stable", OLD);
        mesh.advance(180, Intervals.MINUTE);
        assertThat(warnings()).containsExactly(Kind.LABELS_UNDELIVERED);

        owner.partition = 0;
        mesh.advance(6, Intervals.MINUTE);

        assertThat(warnings()).isEmpty();
    }

    @Test
    void removingTheLastLabelOfSharedFilesMustReachAnotherNode() {
        owner.share("shop", FIRST);
        owner.combine("shop");
        owner.setLabel("shop", "stable", OLD);
        connect(false);

        owner.roles.owner().setLabel(ZoneOwner.target(owner.owned("shop")), new Label("stable"), Optional.empty());

        assertThat(warnings()).contains(Kind.LABELS_UNDELIVERED);
    }

    @Test
    void aWithdrawalOfLabelsMustReachAnotherNode() {
        owner.setLabel("shop", "stable", OLD);
        connect(false);
        owner.roles.owner().withdraw(owner.owned("shop"));
        mesh.advance(Intervals.SECOND);
        assertThat(warnings()).containsExactly(Kind.LABELS_UNDELIVERED);

        connect(true);
        mesh.advance(5, Intervals.SECOND);

        assertThat(warnings()).isEmpty();
        assertFails(ZoneFailure.Reason.WITHDRAWN, this::readerSees);
    }

    @Test
    void filesWithoutLabelsNeedNoOtherNode() {
        connect(false);
        owner.share("shop", FIRST);

        assertThat(warnings()).isEmpty();
    }

    @Test
    void aSettledZoneWithoutARecordOfItsDeliveryCountsAsDelivered() {
        owner.setLabel("shop", "stable", OLD);
        mesh.advance(3, Intervals.HOUR);
        owner.storage
                .records()
                .open("delivered", new RowFormat<byte[]>((it, out) -> out.bytes(it), in -> in.bytes(in.remaining())))
                .remove(owner.owned("shop").hash());
        connect(false);

        owner.restart();

        assertThat(warnings()).isEmpty();
    }

    @Test
    void renewalsThatReachNobodyAreReportedAMonthBeforeTheLabelExpires() {
        owner.setLabel("shop", "stable", OLD);
        long expiresAtMillis = owner.owned("shop").head().expiresAtMillis();
        connect(false);
        mesh.advance(59, Intervals.DAY);
        assertThat(warnings()).isEmpty();

        mesh.advance(2, Intervals.DAY);
        assertThat(warnings()).containsExactly(Kind.RENEWAL_UNDELIVERED);
        assertThat(owner.status("shop").warnings().getFirst())
                .contains(LocalDate.ofInstant(Instant.ofEpochMilli(expiresAtMillis), ZoneOffset.UTC)
                        .toString());

        connect(true);
        mesh.advance(5, Intervals.SECOND);
        assertThat(warnings()).isEmpty();
    }

    @Test
    @Tag("slow")
    void renewalsThatArriveAreNeverReported() {
        owner.setLabel("shop", "stable", OLD);
        for (int day = 0; day < 100; day++) {
            mesh.advance(Intervals.DAY);
            assertThat(warnings()).isEmpty();
        }
    }
}
