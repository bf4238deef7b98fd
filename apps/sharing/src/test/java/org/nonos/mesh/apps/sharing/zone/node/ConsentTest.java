package org.nonos.mesh.apps.sharing.zone.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.mirror.Grant;
import org.nonos.mesh.apps.sharing.zone.mirror.MirrorResponder;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneHistory;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneStatus;
import org.nonos.mesh.apps.sharing.zone.remote.MirrorClient;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Ticket;
import org.nonos.mesh.zone.ZoneHead;

class ConsentTest extends WithMesh {

    @Test
    void nobodyMirrorsUnasked() {
        assertThat(upload(owner.share("", FIRST), mirror)).isEqualTo(MirrorClient.Result.REFUSED);
        assertFails(
                ZoneFailure.Reason.BAD_TICKET, () -> owner.roles.useMirror(Ticket.generate(mirror.id, mesh.random)));
        assertThat(mirror.roles.mirror().zones()).isEmpty();
    }

    @Test
    void aTicketAlsoServesForLinksThatExist() {
        String link = owner.share("", FIRST);
        long expiry = owner.owned(link).head().expiresAtMillis();
        mirror.invite(owner, MB);
        mesh.advance(Intervals.MINUTE);
        owner.online = false;
        assertThat(reader.get(link)).isEqualTo(FIRST);
        assertThat(owner.owned(link).head().expiresAtMillis()).isEqualTo(expiry);
    }

    @ParameterizedTest
    @CsvSource({"-1,1", "0,2", "1,2"})
    void aFullMirrorRefusesAndKeepsWhatItPromised(int spareBytes, int fitting) {
        mirror.invite(owner, 2L * (ZoneHead.BYTES + PackChunk.BYTES) + spareBytes);
        String first = owner.share("", FIRST);
        owner.share("", SECOND);
        mirror.restart();
        ZoneStatus last = owner.status(owner.share("", THIRD));
        assertThat(last.state()).isEqualTo(ZoneStatus.State.LOCAL);
        assertThat(last.warnings()).singleElement().asString().contains("is full");
        assertThat(mirror.roles.mirror().ledger().total().zones()).isEqualTo(fitting);
        owner.online = false;
        assertThat(reader.get(first)).isEqualTo(FIRST);
    }

    @Test
    @Tag("slow")
    void aFloodOfStrangersGetsATenthADayAndNeverMoreThanTheQuota() {
        long each = ZoneHead.BYTES + PackChunk.BYTES;
        List<String> links = IntStream.range(0, 12)
                .mapToObj(i -> owner.share("zone" + i, FIRST))
                .toList();
        VirtualNode open = mesh.addOpenMirrors(1, 10 * each).getFirst();
        for (int day = 1; day <= 12; day++) {
            links.forEach(link -> upload(link, open));
            assertThat(links.stream().filter(open::holds)).hasSize(Math.min(day, 10));
            mesh.time.passMillis(Intervals.DAY);
        }
    }

    @Test
    void replacedPacksAreDeletedAfterADayOrWhenTheirRoomIsNeeded() {
        mirror.invite(owner, 2_500_000);
        for (int version = 0; version < 3; version++) {
            assertThat(owner.status(owner.share("blog", mesh.bytes(MB))).state())
                    .isEqualTo(ZoneStatus.State.MIRRORED);
        }
        long both = mirror.storage.mirroredPacks().usedBytes();
        mesh.advance(25 * Intervals.HOUR);
        assertThat(mirror.storage.mirroredPacks().usedBytes()).isEqualTo(both / 2);
        mesh.advance(ZoneHistory.KEPT_MILLIS);
        assertThat(owner.storage.ownPacks().usedBytes()).isEqualTo(both / 2);
    }

    @Test
    void aRevokedTicketTakesNothingNew() {
        Grant grant = mirror.invite(owner, MB);
        String link = owner.share("", FIRST);
        mirror.roles.mirror().revoke(grant, false);
        assertThat(mirror.holds(owner.share("", SECOND))).isFalse();
        assertThat(mirror.holds(link)).isTrue();
        mirror.roles.mirror().revoke(grant, true);
        assertThat(mirror.folder().resolve("zones/mirrored-packs")).isEmptyDirectory();
    }

    @Test
    void aDeniedZoneIsDeletedAndStaysAway() {
        mirror.invite(owner, MB);
        String link = owner.share("", FIRST);
        mirror.get(link);
        Bytes32 zone = mirror.roles.typed().denyEntry(link).hash();
        mirror.roles.deny(List.of(zone));
        mirror.restart();
        mesh.advance(2, Intervals.HOUR);
        Stream.of("zones/mirrored-packs", "zones/mirrored", "zones/directory", "zone-cache")
                .forEach(it -> assertThat(mirror.folder().resolve(it)).isEmptyDirectory());
        assertFails(ZoneFailure.Reason.DENIED, () -> mirror.get(link));
        mirror.roles.denied().set(List.of(zone), false);
        assertThat(mirror.get(link)).isEqualTo(FIRST);
    }

    @Test
    void aWithdrawalReachesAnAbsentMirrorAndAReplayRevivesNothing() {
        mirror.invite(owner, MB);
        VirtualNode absent = mesh.addOpenMirrors(1, 10 * MB).getFirst();
        String link = owner.share("", FIRST);
        OwnedZone old = owner.owned(link);
        Manifest manifest = absent.storage
                .mirroredPacks()
                .read(old.hash(), new ChunkId(old.head().packs().getFirst(), 0))
                .orElseThrow()
                .manifest();
        absent.online = false;
        owner.roles.owner().withdraw(old);
        assertThat(mirror.holds(link)).isFalse();
        owner.online = false;
        absent.restart();
        mesh.advance(Intervals.MINUTE);
        for (VirtualNode node : List.of(mirror, absent)) {
            assertThat(node.folder().resolve("zones/mirrored-packs")).isEmptyDirectory();
            node.roles.directory().remove(old.hash());
            assertThat(node.roles
                            .responder()
                            .answer(new ZoneRequest.Keep(
                                    old.head(), ZoneRequest.Mode.UPLOAD, new byte[0], List.of(manifest))))
                    .isEqualTo(ZoneReply.Refusal.OUTDATED);
        }
        assertThat(reader.roles.directory().put(old.head(), List.of())).isEqualTo(ZoneReply.Refusal.OUTDATED);
        assertFails(ZoneFailure.Reason.WITHDRAWN, () -> reader.get(link));
    }

    @Test
    void aMirrorTakesOnlyThePromisedChunksAndDropsAnAbandonedPromise() {
        OwnedZone zone = owner.owned(owner.share("", mesh.bytes(100_000)));
        ChunkId first = new ChunkId(zone.head().packs().getFirst(), 0);
        PackChunk second = owner.storage
                .ownPacks()
                .read(zone.hash(), new ChunkId(first.pack(), 1))
                .orElseThrow();
        owner.online = false;
        byte[] ticket = mirror.roles.mirror().grants().invite(MB, "").secret();
        MirrorResponder responder = mirror.roles.responder();
        assertThat(responder.answer(
                        new ZoneRequest.Keep(zone.head(), ZoneRequest.Mode.UPLOAD, ticket, List.of(second.manifest()))))
                .isEqualTo(new ZoneReply.Stored(List.of(0)));
        assertThat(responder.answer(new ZoneRequest.PutChunk(zone.head().zone(), first, second)))
                .isEqualTo(ZoneReply.Refusal.INVALID);
        mesh.advance(25 * Intervals.HOUR);
        assertThat(mirror.roles.mirror().ledger().total().bytes()).isZero();
    }

    @Test
    void aSeederFollowsUpdatesAndServesWithoutTheOwner() {
        String link = owner.share("blog", FIRST);
        Bytes32 zone = mirror.roles.seed(mirror.roles.resolver().linkOf(link), Optional.empty());
        mirror.restart();
        owner.share("blog", SECOND);
        mesh.advance(2, Intervals.HOUR);
        owner.online = false;
        assertThat(reader.get(link)).isEqualTo(SECOND);
        mirror.roles.seeding().stop(zone);
        assertThat(mirror.holds(link)).isFalse();
    }
}
