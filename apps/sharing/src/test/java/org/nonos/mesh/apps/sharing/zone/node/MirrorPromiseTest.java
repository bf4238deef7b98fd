package org.nonos.mesh.apps.sharing.zone.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneEvent;
import org.nonos.mesh.apps.sharing.zone.message.DraftId;
import org.nonos.mesh.apps.sharing.zone.message.ReplyCodec;
import org.nonos.mesh.apps.sharing.zone.message.RequestCodec;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.mirror.Grant;
import org.nonos.mesh.apps.sharing.zone.mirror.GrantTable;
import org.nonos.mesh.apps.sharing.zone.mirror.MirroredZone;
import org.nonos.mesh.protocol.capsule.ShardLayout;

/** What a mirror promises, under which grant, and how a promise is refused or taken back. */
class MirrorPromiseTest extends WithLoneMirror {

    private ZoneReply abandon(Version version, byte[] ticket) {
        return ask(RequestCodec.decode(RequestCodec.encode(new ZoneRequest.Abandon(
                        version.head().zone(), ticket, version.head().hash())))
                .asOptional()
                .orElseThrow());
    }

    @Test
    void anAbandonedUpdateLeavesTheZoneAsItWas() {
        byte[] ticket = ticket(MB);
        Version first = write(1);
        store(first, ticket);
        Optional<MirroredZone> before = row(first);
        long usedBytes = mirror.storage.mirroredPacks().usedBytes();
        Version second = write(100_000);
        keep(second, ticket);
        ask(second.chunks().get(second.chunks().size() - 2));

        assertThat(List.of(abandon(second, ticket(MB)), abandon(second, NO_TICKET), abandon(first, ticket)))
                .containsOnly(new ZoneReply.Done());
        assertThat(row(first).orElseThrow().pending()).contains(second.head());
        assertThat(abandon(second, ticket)).isEqualTo(new ZoneReply.Done());
        assertThat(row(first)).isEqualTo(before);
        assertThat(mirror.storage.mirroredPacks().usedBytes()).isEqualTo(usedBytes);
        assertThat(mirror.roles.mirror().ledger().total().bytes())
                .isEqualTo(before.orElseThrow().bytes());
    }

    @Test
    void anAbandonedFirstVersionIsForgotten() {
        byte[] ticket = ticket(MB);
        Version first = write(100_000);
        keep(first, ticket);
        ask(first.chunks().getFirst());
        abandon(first, ticket);

        assertThat(mirror.roles.mirror().zones()).isEmpty();
        assertThat(mirror.folder().resolve("zones/mirrored-packs")).isEmptyDirectory();
    }

    private void openToStrangers() {
        GrantTable grants = mirror.roles.mirror().grants();
        grants.setQuota(grants.open(), 100 * MB);
    }

    private Grant grantOf(byte[] ticket) {
        return mirror.roles.mirror().grants().ofTicket(ticket).orElseThrow();
    }

    @Test
    void strangersQuotaNeverStandsInForATicketThatIsFullOrRevoked() {
        openToStrangers();
        byte[] ticket = ticket(100_000);
        Grant grant = grantOf(ticket);
        Version first = write(1);
        assertThat(keep(first, ticket(1))).isEqualTo(ZoneReply.Refusal.FULL);
        assertThat(keep(first, new byte[ticket.length])).isEqualTo(ZoneReply.Refusal.NO_CONSENT);
        store(first, ticket);
        Version second = write(100_000);

        assertThat(List.of(keep(second, ticket), keep(second, NO_TICKET))).containsOnly(ZoneReply.Refusal.FULL);
        mirror.roles.mirror().revoke(grant, false);
        assertThat(List.of(keep(second, ticket), keep(second, NO_TICKET))).containsOnly(ZoneReply.Refusal.NO_CONSENT);
        assertThat(row(first).orElseThrow().grant()).isEqualTo(grant.id());

        byte[] replacement = ticket(MB);
        store(second, replacement);
        assertThat(row(second).orElseThrow().grant())
                .isEqualTo(grantOf(replacement).id());
    }

    @Test
    void aVersionThatTheMirrorFetchesByItselfMustFitTheTicketToo() {
        openToStrangers();
        store(write(1), ticket(100_000));
        reader.invite(owner, MB);
        Version second = write(100_000);
        letTimePass(Intervals.HOUR);

        assertThat(mirror.roles.mirrorUpkeep().failure(second.head().zone().hash()))
                .hasValueSatisfying(it -> assertThat(it).contains("does not fit the quota"));
        assertThat(mirror.roles.mirror().ledger().of(Grant.OPEN_ID).bytes()).isZero();
    }

    @Test
    void aZoneAmongTheStrangersReturnsToItsTicketOnceItFits() {
        openToStrangers();
        byte[] ticket = ticket(1);
        Version first = write(1);
        store(first, NO_TICKET);
        store(first, ticket);
        assertThat(row(first).orElseThrow().grant()).isEqualTo(Grant.OPEN_ID);
        assertThat(keep(write(1), ticket)).isEqualTo(ZoneReply.Refusal.FULL);

        mirror.roles.mirror().grants().setQuota(grantOf(ticket), MB);
        store(first, ticket);
        assertThat(row(first).orElseThrow().grant()).isEqualTo(grantOf(ticket).id());
        assertThat(mirror.roles.mirror().ledger().of(Grant.OPEN_ID).bytes()).isZero();
    }

    @Test
    void aFullDiskIsNotCalledAFullQuota() {
        mirror.diskBytes = 50_000;
        mirror.restart();
        Version first = write(1);

        assertThat(keep(first, ticket(MB))).isEqualTo(ZoneReply.Refusal.STORAGE_FAILED);
        assertThat(ask(new ZoneRequest.PutDraft(
                        new DraftId(ticket(MB), first.head().zone()), 0, new byte[ShardLayout.CHUNK_BYTES])))
                .isEqualTo(ZoneReply.Refusal.STORAGE_FAILED);
        assertThat(mirror.count(ZoneEvent.MIRROR_FULL)).isZero();
        assertThat(mirror.count(ZoneEvent.STORAGE_FAILED)).isOne();
        assertThat(keep(first, ticket(1))).isEqualTo(ZoneReply.Refusal.FULL);
    }

    @Test
    void aDiskThatCannotBeWrittenIsNotCalledAFullQuota() throws IOException {
        Version first = write(1);
        keep(first, ticket(MB));
        Files.createFile(mirror.folder().resolve("zones/mirrored-packs"));

        assertThat(ReplyCodec.encode(ask(first.chunks().getFirst()))).containsExactly(255, 7);
        assertThat(mirror.count(ZoneEvent.STORAGE_FAILED)).isOne();
    }
}
