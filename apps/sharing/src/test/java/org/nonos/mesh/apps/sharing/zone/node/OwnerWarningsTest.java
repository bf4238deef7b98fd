package org.nonos.mesh.apps.sharing.zone.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.mirror.Grant;
import org.nonos.mesh.apps.sharing.zone.owner.OwnerWarning;
import org.nonos.mesh.apps.sharing.zone.owner.OwnerWarning.Kind;
import org.nonos.mesh.apps.sharing.zone.owner.ShareRequest;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneStatus;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.WebAddress;
import org.nonos.mesh.zone.ZoneEntry;

/** The owner is told what its mirrors really have, also mirrors that no head names any more. */
class OwnerWarningsTest extends WithMesh {

    private VirtualNode small;
    private Grant grant;
    private Grant smallGrant;
    private String link;

    @BeforeEach
    void shareWithTwoMirrors() {
        mesh.encodes = false;
        small = mesh.add();
        grant = mirror.invite(owner, 10 * MB);
        smallGrant = small.invite(owner, MB / 2);
        link = owner.share("x", FIRST);
    }

    private List<Kind> warnings(String zone) {
        return owner.status(zone).problems().stream().map(OwnerWarning::kind).toList();
    }

    private void shareFresh(int copies) throws IOException {
        owner.roles
                .owner()
                .share(
                        new ShareRequest(
                                Optional.of(new Petname("x")), Optional.empty(), Optional.of(copies), false, true),
                        sink -> sink.add(new ZoneEntry("f", ZoneEntry.Kind.FILE, 1), new ByteArrayInputStream(THIRD)));
    }

    private void enableWeb() {
        small.roles.webMirror().offerAt(new WebAddress("https://mirror.example/"));
        small.roles.webMirror().allow(smallGrant, 10 * MB);
        owner.roles.webLinks().enable(owner.owned(link));
    }

    @Test
    void aWithdrawalWaitsForAMirrorThatDroppedOutBecauseItWasFull() {
        owner.share("x", mesh.bytes(MB));
        assertThat(owner.owned(link).head().mirrors()).containsExactly(mirror.id);
        small.online = false;

        owner.roles.owner().withdraw(owner.owned(link));
        assertThat(warnings(link)).containsExactly(Kind.WITHDRAWAL_UNCONFIRMED);
        owner.restart();
        assertThat(owner.status(link).warnings()).singleElement().asString().contains(small.id.shortName());

        // The mirror that has confirmed is not awaited again.
        mirror.online = false;
        small.online = true;
        mesh.advance(Intervals.MINUTE);
        assertThat(warnings(link)).isEmpty();
        assertThat(small.storage.mirroredPacks().usedBytes()).isZero();
    }

    @Test
    void aWithdrawalWaitsForAMirrorWhoseTicketIsForgottenUntilItsVersionExpires() {
        owner.roles.tickets().remove(small.id);
        small.online = false;
        mesh.advance(2, Intervals.DAY);
        owner.share("x", SECOND);
        assertThat(owner.owned(link).head().mirrors()).containsExactly(mirror.id);

        owner.roles.owner().withdraw(owner.owned(link));
        mesh.advance(87 * Intervals.DAY);
        assertThat(warnings(link)).containsExactly(Kind.WITHDRAWAL_UNCONFIRMED);
        mesh.advance(4 * Intervals.DAY);
        assertThat(warnings(link)).isEmpty();
    }

    @Test
    void aFreshShareWithoutCopiesIsIncompleteUntilEveryEarlierMirrorKnowsIt() throws IOException {
        small.online = false;
        shareFresh(0);
        assertThat(warnings(link)).containsExactly(Kind.PURGE_UNCONFIRMED);
        assertThat(owner.status(link).isIncomplete()).isTrue();

        small.online = true;
        mesh.advance(Intervals.MINUTE);
        assertThat(warnings(link)).isEmpty();
    }

    @Test
    void aFreshShareThatAllMirrorsTakeIsComplete() throws IOException {
        enableWeb();
        shareFresh(5);
        assertThat(warnings(link)).isEmpty();
    }

    @Test
    void theOwnerIsToldWhileTheMirrorForBrowsersLacksTheVersion() {
        enableWeb();
        owner.share("x", mesh.bytes(MB));
        assertThat(warnings(link)).containsExactly(Kind.MIRROR_FULL, Kind.WEB_MIRROR_BEHIND);
        assertThat(owner.status(link).isIncomplete()).isTrue();

        small.roles.mirror().grants().setQuota(smallGrant, 10 * MB);
        mesh.advance(2, Intervals.HOUR);
        assertThat(warnings(link)).isEmpty();
    }

    @Test
    void theMirrorForBrowsersGetsTheOnlyCopy() throws IOException {
        enableWeb();
        shareFresh(1);
        assertThat(owner.owned(link).holders()).containsExactly(small.id);
    }

    @Test
    void aKeyThatAMirrorRefusesIsReportedAndOfferedAgain() {
        mesh.encodes = true;
        owner.beforeRequest = request -> mirror.tamper =
                request instanceof ZoneRequest.PutKey ? _ -> ZoneReply.Refusal.NOT_HELD : UnaryOperator.identity();
        owner.share("y", SECOND);
        assertThat(warnings("y")).containsExactly(Kind.KEY_NOT_KEPT);

        owner.beforeRequest = _ -> mirror.tamper = UnaryOperator.identity();
        mesh.advance(Intervals.MINUTE);
        assertThat(warnings("y")).isEmpty();
    }

    @Test
    void aFailedDiskIsNotCalledAFullQuota() {
        small.diskBytes = 1;
        small.restart();
        owner.share("x", SECOND);
        assertThat(warnings(link)).containsExactly(Kind.MIRROR_STORAGE_FAILED);
    }

    @Test
    void afterOneRefusalTheOwnerChecksItsOtherZonesAtThatMirror() {
        String other = owner.share("y", SECOND);
        mesh.advance(3, Intervals.HOUR);
        mirror.roles.mirror().revoke(grant, true);
        assertThat(owner.owned(other).holders()).contains(mirror.id);

        owner.share("x", THIRD);
        assertThat(owner.owned(other).holders()).containsExactly(small.id);
        mesh.advance(Intervals.SECOND);
        assertThat(warnings(other)).containsExactly(Kind.MIRROR_REFUSES);
    }

    private void listMirrors() {
        mesh.advance(11, Intervals.SECOND);
        owner.roles.tickets().refreshed(owner.roles.ownerUpkeep()::doubt);
        mesh.advance(3, Intervals.SECOND);
    }

    @Test
    void aCopyUnderARevokedTicketCountsUntilTheMirrorDeletesIt() {
        mesh.advance(3, Intervals.HOUR);
        mirror.roles.mirror().revoke(grant, false);
        small.roles.mirror().revoke(smallGrant, false);
        listMirrors();
        assertThat(owner.owned(link).holders()).containsExactlyInAnyOrder(mirror.id, small.id);

        mirror.roles.mirror().revoke(grant, true);
        small.roles.mirror().revoke(smallGrant, true);
        listMirrors();
        assertThat(owner.owned(link).holders()).isEmpty();
        assertThat(owner.status(link).state()).isEqualTo(ZoneStatus.State.LOCAL);
        assertThat(reader.get(link)).isEqualTo(FIRST);
    }

    @Test
    void aMirrorThatReportsLessStoredDataIsChecked() {
        mesh.advance(3, Intervals.HOUR);
        listMirrors();
        mirror.roles.deny(List.of(owner.owned(link).hash()));
        listMirrors();
        assertThat(owner.owned(link).holders()).containsExactly(small.id);
    }
}
