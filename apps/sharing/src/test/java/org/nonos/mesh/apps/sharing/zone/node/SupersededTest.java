package org.nonos.mesh.apps.sharing.zone.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.mirror.Grant;
import org.nonos.mesh.apps.sharing.zone.mirror.GrantTable;
import org.nonos.mesh.apps.sharing.zone.mirror.WebContent;
import org.nonos.mesh.apps.sharing.zone.mirror.WebMirror;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.NamedKey;
import org.nonos.mesh.zone.WebAddress;
import org.nonos.mesh.zone.WorkingKey;

/** What a mirror serves once it knows of a version that it does not have. */
class SupersededTest extends WithLoneMirror {
    private byte[] ticket = NO_TICKET;

    /** Stores a first version for browsers, under a ticket that has no room for a second. */
    private Version onTheWeb() {
        ticket = ticket(200_000);
        Version first = write(100_000);
        store(first, ticket);
        mirror.roles.webMirror().offerAt(new WebAddress("https://files.example/"));
        mirror.roles.webMirror().allow(grant(), 10 * MB);
        WorkingKey key = RowFormat.stored(WorkingKey.decode(owner.owned("blog").keyBytes()));
        ask(new ZoneRequest.SetWeb(key.consent(mirror.id, true, mesh.random)));
        return first;
    }

    private Grant grant() {
        return mirror.roles.mirror().grants().ofTicket(ticket).orElseThrow();
    }

    private List<WebContent.Answer> browse(Version version) {
        WebMirror web = mirror.roles.webMirror();
        Bytes32 zone = version.head().zone().hash();
        return List.of(
                web.head(zone), web.chunk(zone, version.chunks().getFirst().id()));
    }

    private ZoneReply publish(Version version) {
        return ask(new ZoneRequest.PutHead(version.head(), List.of()));
    }

    private ZoneReply getChunk(Version version) {
        return ask(new ZoneRequest.GetChunk(
                version.head().zone(), version.chunks().getFirst().id()));
    }

    private void assertShows(Version version, boolean holds) {
        assertThat(ask(new ZoneRequest.GetHead(version.head().zone(), Bytes32.ZERO)))
                .isEqualTo(new ZoneReply.Head(Optional.of(version.head()), holds, List.of()));
    }

    @Test
    void aFullMirrorThatIsNoDirectoryRemembersANewerHeadUntilItHasThatVersion() {
        Version first = onTheWeb();
        Version second = write(100_000);
        assertThat(keep(second, ticket)).isEqualTo(ZoneReply.Refusal.FULL);
        assertThat(browse(first)).hasOnlyElementsOfType(WebContent.Served.class);

        assertThat(publish(second)).isEqualTo(new ZoneReply.Done());
        mirror.restart();
        publish(first);
        assertShows(second, false);
        assertThat(browse(first)).containsOnly(WebContent.Refusal.SUPERSEDED);
        assertThat(keep(first, ticket)).isEqualTo(ZoneReply.Refusal.OUTDATED);

        mirror.roles.mirror().grants().setQuota(grant(), MB);
        store(second, ticket);
        assertShows(second, true);
        assertThat(browse(second)).hasOnlyElementsOfType(WebContent.Served.class);
    }

    @Test
    void theMirrorsOwnLookupCounts() {
        Version first = onTheWeb();
        write(100_000);
        letTimePass(Intervals.HOUR);

        assertThat(browse(first)).containsOnly(WebContent.Refusal.SUPERSEDED);
    }

    @Test
    void whatItKnowsAsADirectoryCounts() {
        Version first = onTheWeb();
        Version second = write(100_000);
        mesh.nodes.put(mirror.id, mirror);
        mesh.discover();
        mirror.roles.directory().put(first.head(), List.of());
        mesh.time.passMillis(Intervals.DAY);
        mirror.roles.directory().tick();

        assertShows(second, false);
        assertThat(browse(first)).containsOnly(WebContent.Refusal.SUPERSEDED);
    }

    @Test
    void anUploadSupersedesNothingEvenIfDirectoriesClaimToKnowEveryHead() {
        Version first = onTheWeb();
        mirror.roles.mirror().grants().setQuota(grant(), MB);
        assertThat(keep(write(100_000), ticket)).isInstanceOf(ZoneReply.Stored.class);
        owner.online = false;
        reader.tamper = _ -> new ZoneReply.Head(Optional.empty(), false, List.of());
        letTimePass(Intervals.HOUR);

        assertShows(first, true);
        assertThat(browse(first)).hasOnlyElementsOfType(WebContent.Served.class);
    }

    @Test
    void anInvitedMirrorStopsServingAfterADayButKeepsFilesAndKeyForRecovery() {
        Version first = onTheWeb();
        ask(new ZoneRequest.PutKey(ticket, first.head().zone(), new byte[NamedKey.SEALED_BYTES]));
        Version second = write(100_000);
        assertThat(second.head().packs())
                .doesNotContainAnyElementsOf(first.head().packs());
        publish(second);
        letTimePass(23 * Intervals.HOUR);
        assertThat(getChunk(first)).isInstanceOf(ZoneReply.Chunk.class);
        letTimePass(2 * Intervals.HOUR);
        assertThat(getChunk(first)).isEqualTo(ZoneReply.Refusal.NOT_HELD);

        letTimePass(80 * Intervals.DAY);
        assertThat(mirror.storage.mirroredPacks().hasAll(first.head())).isTrue();
        assertThat(ask(new ZoneRequest.GetKey(ticket, Bytes32.ZERO)))
                .isInstanceOfSatisfying(
                        ZoneReply.Key.class, it -> assertThat(it.sealed()).isNotEmpty());
    }

    @Test
    void aStrangersSupersededVersionIsDeletedAfterADayAndCannotBeReplayed() {
        GrantTable grants = mirror.roles.mirror().grants();
        grants.setQuota(grants.open(), 10 * MB);
        Version first = write(100_000);
        store(first, NO_TICKET);
        publish(write(100_000));
        letTimePass(23 * Intervals.HOUR);
        assertThat(mirror.storage.mirroredPacks().usedBytes()).isPositive();
        letTimePass(2 * Intervals.HOUR);

        assertThat(mirror.storage.mirroredPacks().usedBytes()).isZero();
        assertThat(keep(first, NO_TICKET)).isEqualTo(ZoneReply.Refusal.OUTDATED);
    }
}
