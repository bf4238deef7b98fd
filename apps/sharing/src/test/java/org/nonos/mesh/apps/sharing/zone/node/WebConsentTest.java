package org.nonos.mesh.apps.sharing.zone.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.mirror.Grant;
import org.nonos.mesh.apps.sharing.zone.mirror.WebContent;
import org.nonos.mesh.apps.sharing.zone.mirror.WebMirror;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.WebAddress;
import org.nonos.mesh.zone.WebConsent;
import org.nonos.mesh.zone.WorkingKey;
import org.springframework.util.FileSystemUtils;

class WebConsentTest extends WithMesh {
    private static final WebAddress ADDRESS = new WebAddress("https://files.example/");

    private Grant grant;
    private Bytes32 zone;
    private ChunkId first;

    @BeforeEach
    void share() {
        web().offerAt(ADDRESS);
        grant = mirror.invite(owner, MB);
        zone = owner.owned(owner.share("blog", FIRST)).hash();
        first = new ChunkId(owner.owned("blog").head().packs().getFirst(), 0);
    }

    private WebMirror web() {
        return mirror.roles.webMirror();
    }

    private void ask() {
        owner.roles.webLinks().enable(owner.owned("blog"));
    }

    private void allowAndAsk() {
        web().allow(grant, MB);
        ask();
        assertServed();
    }

    private void assertServed() {
        assertThat(List.of(web().head(zone), web().chunk(zone, first))).hasOnlyElementsOfType(WebContent.Served.class);
    }

    private void assertRefused(WebContent.Refusal reason) {
        assertThat(List.of(web().head(zone), web().chunk(zone, first))).containsOnly(reason);
    }

    @Test
    void itTakesBothConsentsAndEitherEndsIt() {
        assertFails(ZoneFailure.Reason.CONFLICT, owner.roles.webLinks()::offered);
        assertFails(ZoneFailure.Reason.CONFLICT, this::ask);
        web().allow(grant, MB);
        assertThat(owner.roles.webLinks().offered()).isEqualTo(ADDRESS);
        assertRefused(WebContent.Refusal.UNKNOWN);

        allowAndAsk();
        web().allow(grant, 0);
        assertRefused(WebContent.Refusal.UNKNOWN);

        allowAndAsk();
        owner.roles.webLinks().disable(owner.owned("blog"));
        assertRefused(WebContent.Refusal.UNKNOWN);
        assertThat(owner.roles.webLinks().of(zone)).isEmpty();
    }

    @Test
    void onlyTheOwnersSignatureForThisMirrorCounts() {
        web().allow(grant, MB);
        WorkingKey key = keyOf(owner.owned("blog"));
        WorkingKey other = keyOf(owner.owned(owner.share("", SECOND)));

        for (WebConsent signed : List.of(
                other.consent(mirror.id, true, mesh.random),
                key.consent(reader.id, true, mesh.random),
                key.consent(mirror.id, false, mesh.random))) {
            assertThat(mirror.roles
                            .responder()
                            .answer(new ZoneRequest.SetWeb(
                                    new WebConsent(key.address().id(), true, signed.signature()))))
                    .isEqualTo(ZoneReply.Refusal.INVALID);
        }
        assertRefused(WebContent.Refusal.UNKNOWN);
    }

    @Test
    void neitherStrangersNorANodeWithoutAnAddressGetTheWeb() {
        Grant open = mirror.roles
                .mirror()
                .grants()
                .setQuota(mirror.roles.mirror().grants().open(), MB);
        assertFails(ZoneFailure.Reason.CONFLICT, () -> web().allow(open, MB));
        assertFails(ZoneFailure.Reason.CONFLICT, () -> reader.roles.webMirror().allow(reader.invite(owner, MB), MB));
    }

    @Test
    void consentOutlastsRestartsAndUpdatesAndOpensNoOtherZone() {
        allowAndAsk();
        mirror.restart();
        owner.restart();
        owner.share("blog", SECOND);
        ChunkId foreign =
                new ChunkId(owner.owned(owner.share("", THIRD)).head().packs().getFirst(), 0);
        mirror.sent.clear();

        assertThat(owner.roles.webLinks().of(zone)).contains(ADDRESS);
        assertThat(((WebContent.Served) web().head(zone)).bytes())
                .isEqualTo(owner.owned("blog").head().encode());
        assertServed();
        assertThat(web().chunk(zone, foreign)).isEqualTo(WebContent.Refusal.NOT_HELD);
        assertThat(mirror.sent).isEmpty();
    }

    @Test
    void aWithdrawalActsAtOnce() {
        allowAndAsk();
        owner.roles.owner().withdraw(owner.owned("blog"));
        assertRefused(WebContent.Refusal.WITHDRAWN);
    }

    @Test
    void aDenialActsAtOnce() {
        allowAndAsk();
        mirror.roles.deny(List.of(zone));
        assertRefused(WebContent.Refusal.UNKNOWN);
    }

    @Test
    void aRevocationActsAtOnce() {
        allowAndAsk();
        mirror.roles.mirror().revoke(grant, false);
        assertRefused(WebContent.Refusal.UNKNOWN);
    }

    @Test
    void expiryDoesNotWaitForTheDeletion() {
        allowAndAsk();
        mesh.time.passMillis(90 * Intervals.DAY + Intervals.HOUR);
        assertRefused(WebContent.Refusal.EXPIRED);
    }

    @Test
    void aSpentBudgetOutlastsARestartAndEndsWithTheMonth() {
        allowAndAsk();
        web().allow(grant, PackChunk.BYTES);
        assertServed();
        web().charge(zone, PackChunk.BYTES - 1);
        assertServed();
        web().charge(zone, 1);
        mesh.advance(2 * Intervals.MINUTE);
        mirror.restart();

        assertRefused(WebContent.Refusal.BUDGET_SPENT);
        assertThat(web().budgets().countSpent()).isOne();
        mesh.time.passMillis(31 * Intervals.DAY);
        assertServed();
    }

    @Test
    void aRefusingAndASilentMirrorAreToldApart() {
        allowAndAsk();
        mirror.tamper = _ -> ZoneReply.Refusal.NOT_UNDERSTOOD;
        assertFails(ZoneFailure.Reason.CONFLICT, owner.roles.webLinks()::offered);
        mirror.online = false;
        assertFails(ZoneFailure.Reason.UNREACHABLE, owner.roles.webLinks()::offered);
        assertFails(ZoneFailure.Reason.UNREACHABLE, () -> owner.roles.webLinks().disable(owner.owned("blog")));
        assertThat(owner.roles.webLinks().of(zone)).isPresent();
    }

    private static WorkingKey keyOf(OwnedZone zone) {
        return RowFormat.stored(WorkingKey.decode(zone.keyBytes()));
    }

    @Test
    void anOwnerThatHasLostItsRecordStillEndsIt() {
        allowAndAsk();
        FileSystemUtils.deleteRecursively(
                owner.folder().resolve("zone-keys/web-links").toFile());
        owner.restart();
        assertThat(owner.roles.webLinks().of(owner.owned("blog").hash())).isEmpty();
        owner.roles.webLinks().disable(owner.owned("blog"));
        assertRefused(WebContent.Refusal.UNKNOWN);
    }

    @Test
    void anOwnerThatHasLostItsRecordAlsoTellsAMirrorThatHasDroppedOut() {
        allowAndAsk();
        mesh.add().invite(owner, 10 * MB);
        owner.share("blog", mesh.bytes(2 * MB));
        assertThat(owner.owned("blog").head().mirrors()).doesNotContain(mirror.id);
        FileSystemUtils.deleteRecursively(
                owner.folder().resolve("zone-keys/web-links").toFile());
        owner.restart();

        owner.roles.webLinks().disable(owner.owned("blog"));
        mirror.roles.mirror().grants().setQuota(grant, 10 * MB);
        owner.share("blog", SECOND);
        assertThat(owner.owned("blog").holders()).contains(mirror.id);
        assertRefused(WebContent.Refusal.UNKNOWN);
    }
}
