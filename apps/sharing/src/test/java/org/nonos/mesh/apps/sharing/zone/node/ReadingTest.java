package org.nonos.mesh.apps.sharing.zone.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneEvent;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneStatus;
import org.nonos.mesh.apps.sharing.zone.reader.FoundZone;
import org.nonos.mesh.apps.sharing.zone.reader.ReadTable;
import org.nonos.mesh.apps.sharing.zone.remote.ChunkFetcher;
import org.nonos.mesh.apps.sharing.zone.remote.Destination;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneHead;

class ReadingTest extends WithMesh {

    @Test
    void withoutAMirrorALinkLastsWhileItsOwnerRuns() {
        String link = owner.share("", FIRST);
        assertThat(owner.status(link).state()).isEqualTo(ZoneStatus.State.LOCAL);
        owner.online = false;
        assertFails(ZoneFailure.Reason.UNREACHABLE, () -> reader.get(link));
        owner.restart();
        assertThat(reader.get(link)).isEqualTo(FIRST);
    }

    @Test
    void ownerAndReaderAnswerPeersAsABystanderDoes() {
        String link = owner.share("", FIRST);
        reader.get(link);
        mesh.advance(2, Intervals.HOUR);
        ZoneHead head = owner.owned(link).head();
        for (VirtualNode node : List.of(owner, reader, mirror)) {
            assertThat(node.roles
                            .responder()
                            .answer(new ZoneRequest.GetChunk(
                                    head.zone(), new ChunkId(head.packs().getFirst(), 0))))
                    .isEqualTo(ZoneReply.Refusal.NOT_HELD);
            assertThat(node.roles.responder().answer(new ZoneRequest.GetHead(head.zone(), Bytes32.ZERO)))
                    .isEqualTo(new ZoneReply.Head(Optional.of(head), false, List.of()));
        }
    }

    @Test
    void theServiceOfOneZoneDoesNotServeAnotherOfTheSameOwner() {
        Destination first = new Destination.Owner(
                owner.owned(owner.share("", FIRST)).content().service().orElseThrow());
        ZoneHead second = owner.owned(owner.share("", SECOND)).head();
        assertThat(reader.network.ask(
                        first,
                        Isolation.PUBLIC,
                        new ZoneRequest.GetChunk(
                                second.zone(), new ChunkId(second.packs().getFirst(), 0))))
                .contains(ZoneReply.Refusal.NOT_HELD);
    }

    @Test
    void anOwnerServesOnlySoManyZonesItself() {
        VirtualNode small = mesh.add(new ZoneLimits(0, 10, 1, 1, true));
        String link = small.share("", FIRST);
        assertFails(ZoneFailure.Reason.NO_ROOM, () -> small.share("", SECOND));
        small.roles.owner().withdraw(small.owned(link));
        assertThat(reader.get(small.share("", SECOND))).isEqualTo(SECOND);
    }

    @Test
    @Tag("slow")
    void anInsertionInto100MbMovesAndStoresItselfAndOnePack() {
        mirror.invite(owner, 200 * MB);
        byte[] first = mesh.bytes(100 * MB);
        String link = owner.share("site", first);
        reader.get(link);
        Supplier<long[]> costs = () -> new long[] {
            owner.count(ZoneEvent.CHUNK_UPLOADED) * PackChunk.BYTES,
            reader.count(ZoneEvent.CHUNK_FETCHED) * PackChunk.BYTES,
            mirror.storage.mirroredPacks().usedBytes()
        };
        long[] before = costs.get();
        byte[] second = ByteBuffer.allocate(101 * MB)
                .put(first, 0, 40 * MB)
                .put(mesh.bytes(MB))
                .put(first, 40 * MB, 60 * MB)
                .array();
        owner.share("site", second);
        assertThat(Arrays.mismatch(reader.get(link), second)).isEqualTo(-1);
        long[] after = costs.get();
        assertThat(IntStream.range(0, after.length).mapToLong(i -> after[i] - before[i]))
                .allSatisfy(cost -> assertThat(cost).isBetween((long) MB, 6L * MB));

        owner.share("site", new TreeMap<>(Map.of("renamed", second)));
        assertThat(costs.get()[0] - after[0]).isEqualTo(PackChunk.BYTES);
    }

    @Test
    void oneFileOrOneByteCostsAboutAGenerationAndWholeCostsAll() {
        SortedMap<String, byte[]> files = new TreeMap<>(Map.of("big", mesh.bytes(10 * MB)));
        IntStream.range(0, 5_000).forEach(i -> files.put("file" + i, mesh.bytes(1_000)));
        String link = owner.share("", files);
        assertThat(reader.get(link + "/file2500")).isEqualTo(files.get("file2500"));
        assertThat(reader.count(ZoneEvent.CHUNK_FETCHED)).isBetween(1L, 5L);

        ReadTable.Read big = mirror.open(link + "/big");
        mirror.roles
                .reads()
                .download(
                        big,
                        zone -> assertThat(zone.read(zone.find("big").orElseThrow(), 5 * MB, 1)
                                        .readAllBytes())
                                .containsExactly(files.get("big")[5 * MB]));
        assertThat(mirror.count(ZoneEvent.CHUNK_FETCHED)).isBetween(1L, 5L);
        assertThat(mirror.roles
                        .reads()
                        .open(big.zone(), "file1", true)
                        .fetcher()
                        .fetchedBytes())
                .isGreaterThan(15L * MB);
    }

    @Test
    void aDownloadOfAFolderResumesAtAnyByte() {
        String link = owner.share(
                "",
                new TreeMap<>(Map.of(
                        "a",
                        FIRST,
                        "d/",
                        new byte[0],
                        "d/a",
                        new byte[] {4, 5},
                        "d/b",
                        new byte[0],
                        "d/c",
                        new byte[] {6, 7},
                        "e",
                        SECOND)));
        ReadTable.Read read = reader.open(link + "/d");
        assertThat(reader.get(read, 0, 1)).containsExactly(5, 6, 7);
        assertThat(reader.get(read, 0, 2)).containsExactly(6, 7);
        assertThat(reader.get(read, 2, 1)).containsExactly(7);
        assertThat(reader.get(read, 3, 0)).isEmpty();
        assertFails(ZoneFailure.Reason.BAD_INPUT, () -> reader.get(read, 0, 3));
        assertFails(ZoneFailure.Reason.NO_SUCH_FILE, () -> reader.get(link + "/D"));
    }

    @Test
    void aChunkThatSeveralWantIsFetchedOnceEvenIfOneCancels() {
        String link = owner.share("", FIRST);
        FoundZone zone = reader.roles.resolver().find(reader.roles.resolver().linkOf(link), false);
        ChunkFetcher fetcher = new ChunkFetcher(
                reader.context, reader.network, Isolation.PUBLIC, zone.head().zone(), zone.holders());
        ChunkId id = new ChunkId(zone.head().packs().getFirst(), 0);
        ChunkFetcher.Pending first = fetcher.request(id);
        fetcher.cancel(fetcher.request(id));
        ChunkFetcher.Pending third = fetcher.request(id);

        assertThat(fetcher.await(first)).isSameAs(fetcher.await(third));
        assertThat(reader.count(ZoneEvent.CHUNK_FETCHED)).isOne();
    }

    @Test
    void aLyingMirrorIsPassedOverAndNeverBelieved() {
        mirror.invite(owner, 10 * MB);
        byte[] content = mesh.bytes(2 * MB);
        String link = owner.share("", content);
        mirror.tamper = WithMesh::corrupt;
        owner.online = false;
        assertFails(ZoneFailure.Reason.UNREACHABLE, () -> reader.get(link));
        owner.online = true;
        assertThat(reader.get(link)).isEqualTo(content);
    }

    @Test
    void aMirrorThatOnlyClaimsToHaveTheFilesIsNotCounted() {
        mirror.invite(owner, MB);
        mirror.tamper = reply -> reply instanceof ZoneReply.Stored ? new ZoneReply.Stored(List.of(1)) : reply;
        assertThat(owner.status(owner.share("", FIRST)).state()).isEqualTo(ZoneStatus.State.LOCAL);
    }

    @Test
    void aMirrorThatTricklesItsAnswersIsGivenUp() {
        mirror.invite(owner, 10 * MB);
        // An answer confirms four chunks, so this is less than the 4 kB/s that an upload demands.
        mirror.tamper = reply -> {
            mesh.time.passMillis(150 * Intervals.SECOND);
            return reply;
        };
        assertThat(owner.status(owner.share("", mesh.bytes(MB))).state()).isEqualTo(ZoneStatus.State.LOCAL);
    }

    @Test
    void anotherLegTakesOverFromAMirrorThatStalls() {
        mirror.invite(owner, MB);
        String link = owner.share("", FIRST);
        List<Long> fetchedDuringStall = new ArrayList<>();
        mirror.tamper = reply -> {
            if (reply instanceof ZoneReply.Chunk) {
                mesh.time.passMillis(10 * Intervals.SECOND);
                fetchedDuringStall.add(reader.count(ZoneEvent.CHUNK_FETCHED));
                return null;
            }
            return reply;
        };
        assertThat(reader.get(link)).isEqualTo(FIRST);
        assertThat(fetchedDuringStall).containsOnly(1L);
    }

    @Test
    @Tag("slow")
    void uploadsAndDownloadsOutliveTheirCircuits() {
        mirror.invite(owner, 100 * MB);
        AtomicInteger replies = new AtomicInteger();
        mirror.tamper = reply -> replies.incrementAndGet() % 60 == 0 ? null : reply;
        byte[] content = mesh.bytes(25 * MB);
        String link = owner.share("", content);
        owner.online = false;
        assertThat(Arrays.mismatch(reader.get(link), content)).isEqualTo(-1);
    }

    @Test
    void anExpiredLinkSaysSoAndIsReadOnlyAsStale() {
        mirror.invite(owner, MB);
        String link = owner.share("", FIRST);
        reader.get(link);
        mesh.advance(7 * Intervals.DAY);
        assertFails(ZoneFailure.Reason.EXPIRED, () -> mesh.add().get(link));
        assertThat(mirror.storage.mirroredPacks().usedBytes()
                        + owner.storage.ownPacks().usedBytes())
                .isZero();
        assertThat(reader.get(
                        reader.roles
                                .reads()
                                .open(
                                        reader.roles
                                                .resolver()
                                                .find(reader.roles.resolver().linkOf(link), true),
                                        "",
                                        false),
                        0,
                        0))
                .isEqualTo(FIRST);
        mesh.advance(121 * Intervals.DAY);
        assertThat(owner.roles.owned().zones()).isEmpty();
        assertThat(mirror.roles.mirror().zones()).isEmpty();
        assertThat(mirror.roles.directory().size()).isZero();
    }
}
