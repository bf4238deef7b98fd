package org.nonos.mesh.apps.sharing.zone.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneEvent;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.mirror.GrantTable;
import org.nonos.mesh.apps.sharing.zone.owner.ShareAttempt;
import org.nonos.mesh.apps.sharing.zone.owner.ShareRequest;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneRecovery;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneSource;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneStatus;
import org.nonos.mesh.apps.sharing.zone.reader.ReadTable;
import org.nonos.mesh.apps.sharing.zone.remote.Destination;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.ZoneEntry;
import org.nonos.mesh.zone.ZoneHead;
import org.springframework.util.FileSystemUtils;

/** Sequences of ordinary commands that must neither revive a link nor empty a zone. */
class MistakesTest extends WithMesh {

    private String link;

    @BeforeEach
    void shareAndBackUp() throws IOException {
        mirror.invite(owner, 10 * MB);
        link = owner.share("x", FIRST);
        FileSystemUtils.copyRecursively(owner.folder(), temp.resolve("backup"));
    }

    private void restore() throws IOException {
        FileSystemUtils.deleteRecursively(owner.folder());
        FileSystemUtils.copyRecursively(temp.resolve("backup"), owner.folder());
        owner.restart();
    }

    private void withdraw() {
        owner.roles.owner().withdraw(owner.owned(link));
        mesh.advance(Intervals.SECOND);
    }

    @Test
    void aWithdrawnNameGetsANewLink() {
        withdraw();
        assertFails(
                ZoneFailure.Reason.WITHDRAWN,
                () -> owner.rotate(
                        owner.roles.owned().root(owner.owned(link).hash()), "x", ZoneRecovery.Choice.OVERWRITE));
        String next = owner.share("x", SECOND);
        owner.restart();

        assertThat(owner.share("x", THIRD)).isEqualTo(next);
        assertThat(reader.get(next)).isEqualTo(THIRD);
        assertFails(ZoneFailure.Reason.WITHDRAWN, () -> reader.get(link));
    }

    @Test
    void aRestoredOwnerLearnsOfTheWithdrawalBeforeItShares() throws IOException {
        withdraw();
        restore();

        assertFails(ZoneFailure.Reason.WITHDRAWN, () -> owner.share("x", SECOND));
        assertThat(owner.share("x", SECOND)).isNotEqualTo(link);
        assertFails(ZoneFailure.Reason.WITHDRAWN, () -> reader.get(link));
    }

    @Test
    void aWithdrawalWithoutNetworkSaysSoAndLaterOutranksVersionsThatItDidNotKnow() throws IOException {
        owner.share("x", SECOND);
        owner.share("x", THIRD);
        restore();
        owner.partition = 1;
        mesh.discover();
        withdraw();
        mesh.advance(3, Intervals.MINUTE);
        assertThat(owner.status(link).warnings()).anyMatch(it -> it.contains("may still work"));

        owner.partition = 0;
        mesh.advance(Intervals.HOUR);
        assertThat(owner.status(link).warnings()).isEmpty();
        assertFails(ZoneFailure.Reason.WITHDRAWN, () -> reader.get(link));
    }

    @Test
    void anUpdateThatRemovesNearlyEverythingNeedsForce() throws IOException {
        assertFails(ZoneFailure.Reason.CONFLICT, () -> owner.share("x", new byte[0]));
        assertFails(ZoneFailure.Reason.CONFLICT, () -> owner.share("x", new TreeMap<>()));
        assertThat(reader.get(link)).isEqualTo(FIRST);
        SortedMap<String, byte[]> many = new TreeMap<>();
        IntStream.range(0, 11).forEach(i -> many.put("f" + i, SECOND));
        owner.share("x", many);
        assertFails(ZoneFailure.Reason.CONFLICT, () -> owner.share("x", THIRD));

        owner.roles
                .owner()
                .share(
                        new ShareRequest(
                                Optional.of(new Petname("x")), Optional.empty(), Optional.empty(), false, false, true),
                        _ -> {});
        assertThat(owner.owned(link).written().entries()).isZero();
    }

    private void rotate(ZoneRecovery.Choice choice) {
        owner.rotate(owner.roles.owned().root(owner.owned(link).hash()), "x", choice);
    }

    private void setQuota(long bytes) {
        GrantTable grants = mirror.roles.mirror().grants();
        grants.setQuota(grants.all().getLast(), bytes);
    }

    private void share(byte[] content, boolean fresh, ShareAttempt attempt) throws IOException {
        owner.roles
                .owner()
                .share(
                        new ShareRequest(
                                Optional.of(new Petname("x")), Optional.empty(), Optional.empty(), false, fresh),
                        "",
                        sink -> sink.add(
                                new ZoneEntry("f", ZoneEntry.Kind.FILE, content.length),
                                new ByteArrayInputStream(content)),
                        attempt);
    }

    private List<String> history() {
        return owner.roles.owned().history().of(owner.owned(link).hash()).stream()
                .map(it -> it.number().toString())
                .toList();
    }

    @Test
    void aBackupOfAnyAgeRevivesNoWithdrawnLink() throws IOException {
        withdraw();
        mesh.advance(2, 200 * Intervals.DAY);
        restore();
        assertFails(ZoneFailure.Reason.WITHDRAWN, () -> rotate(ZoneRecovery.Choice.OVERWRITE));
        mesh.advance(Intervals.HOUR);
        assertFails(ZoneFailure.Reason.WITHDRAWN, () -> reader.get(link));
    }

    @Test
    void anUpdateWaitsForRoomWhileTheLastVersionIsRenewed() {
        setQuota(100_000);
        owner.share("x", SECOND);
        owner.restart();
        mesh.advance(3, 40 * Intervals.DAY);
        assertThat(owner.status(link).state()).isEqualTo(ZoneStatus.State.WAITING);
        owner.online = false;
        assertThat(reader.get(link)).isEqualTo(FIRST);

        owner.online = true;
        setQuota(MB);
        mesh.advance(Intervals.HOUR);
        assertThat(owner.roles
                        .tickets()
                        .refreshed(_ -> {})
                        .getFirst()
                        .quota()
                        .orElseThrow()
                        .quotaBytes())
                .isEqualTo(MB);
        owner.online = false;
        assertThat(reader.get(link)).isEqualTo(SECOND);
    }

    @Test
    void aRestoredOwnerOverwritesNothingWithoutAChoice() throws IOException {
        owner.share("x", SECOND);
        restore();
        owner.partition = 1;
        mesh.discover();
        assertFails(ZoneFailure.Reason.UNREACHABLE, () -> rotate(ZoneRecovery.Choice.NONE));
        owner.share("x", mesh.bytes(9));
        owner.share("x", THIRD);
        owner.partition = 0;
        mesh.advance(Intervals.HOUR);
        assertFails(ZoneFailure.Reason.CONFLICT, () -> rotate(ZoneRecovery.Choice.NONE));
        assertFails(ZoneFailure.Reason.CONFLICT, () -> owner.share("x", THIRD));
        assertThat(reader.get(link)).isEqualTo(SECOND);

        rotate(ZoneRecovery.Choice.OVERWRITE);
        assertThat(reader.get(link)).isEqualTo(THIRD);
        owner.roles.owner().restore(owner.owned(link), "1.2", false);
        assertThat(reader.get(link)).isEqualTo(SECOND);
    }

    @Test
    void overwritingDropsALabelThatAThiefHasSet() throws IOException {
        owner.setLabel("x", "git", reader.id.onionAddress().text());
        restore();
        share(SECOND, false, new ShareAttempt().overwriting(true));
        assertThat(reader.open(link).zone().content().labels()).isEmpty();
    }

    @Test
    void aMirrorWithholdsWhatAWorkingKeyWithdrewUntilARotationOrForAWeek() throws IOException {
        owner.share("x", SECOND);
        ZoneHead head = owner.owned(link).head();
        owner.roles.owned().forgetRoot(head.zone().hash());
        withdraw();
        mirror.restart();
        mesh.advance(6 * Intervals.DAY);
        assertThat(mirror.roles
                        .responder()
                        .answer(new ZoneRequest.GetChunk(
                                head.zone(), new ChunkId(head.packs().getLast(), 0))))
                .isEqualTo(ZoneReply.Refusal.NOT_HELD);

        restore();
        rotate(ZoneRecovery.Choice.ADOPT);
        assertThat(reader.get(link)).isEqualTo(SECOND);

        owner.roles.owned().forgetRoot(head.zone().hash());
        withdraw();
        mesh.advance(8 * Intervals.DAY);
        assertThat(mirror.storage.mirroredPacks().usedBytes()).isZero();
    }

    @Test
    void aWithheldZoneMakesRoomForANewOne() {
        setQuota(100_000);
        owner.roles.owned().forgetRoot(owner.owned(link).hash());
        withdraw();
        assertThat(mirror.holds(owner.share("y", SECOND))).isTrue();
    }

    @Test
    void nobodyDeletesOrRenewsOnAClockThatIsMonthsAhead() {
        String plain = owner.share("", SECOND);
        for (VirtualNode node : List.of(mirror, owner, reader)) {
            node.clockAheadMillis = 200 * Intervals.DAY;
            mesh.advance(Intervals.HOUR);
            node.restart();
            mesh.advance(Intervals.HOUR);
            node.clockAheadMillis = 0;
            assertThat(node.roles.directory().size()).isEqualTo(2);
            assertThat(mirror.holds(link) && mirror.holds(plain)).isTrue();
        }
        assertThat(owner.count(ZoneEvent.RENEWED)).isZero();
        assertThat(owner.storage.ownPacks().hasAll(owner.owned(plain).head())).isTrue();
    }

    @Test
    void whatWasSharedOnAWrongClockIsDatedAgain() {
        owner.clockAheadMillis = 200 * Intervals.DAY;
        owner.share("x", SECOND);
        owner.clockAheadMillis = 0;
        mesh.advance(3, Intervals.MINUTE);
        assertThat(reader.get(link)).isEqualTo(SECOND);
    }

    @Test
    void aShareThatIsMadeAfterTheClockHasJumpedBackGetsItsWholeLifetime() {
        owner.clockAheadMillis = -200 * Intervals.DAY;
        String plain = owner.share("", SECOND);
        owner.clockAheadMillis = 0;
        mesh.advance(3, Intervals.MINUTE);
        assertThat(reader.get(plain)).isEqualTo(SECOND);
    }

    @Test
    void aShareFromBeforeTheClockWasSetIsDatedAgain() {
        owner.online = false;
        owner.clockAheadMillis = Intervals.DAY - mesh.nowMillis();
        owner.restart();
        String plain = owner.share("", SECOND);
        owner.clockAheadMillis = 0;
        owner.online = true;
        mesh.advance(12, 10 * Intervals.MINUTE);
        assertThat(reader.get(plain)).isEqualTo(SECOND);
    }

    @Test
    void aZoneWhoseRowAndCopyAreDamagedKeepsItsKeyAndFilesForARestoredRow() throws IOException {
        String zone = owner.owned(link).hash().hex();
        Path row = owner.folder().resolve("zone-keys/owned/" + zone);
        byte[] intact = Files.readAllBytes(row);
        Files.write(row, new byte[0]);
        Files.write(owner.folder().resolve("zone-keys/copies/owned/" + zone), new byte[0]);
        owner.restart();
        mesh.advance(3, Intervals.MINUTE);

        Files.write(row, intact);
        owner.restart();
        assertThat(owner.roles.owned().hasRoot(owner.owned(link).hash())).isTrue();
        assertThat(owner.storage.ownPacks().hasAll(owner.owned(link).head())).isTrue();
    }

    @Test
    void earlierVersionsAreKeptFromReadersForThirtyDaysOrUntilAFreshShare() throws IOException {
        ZoneHead first = owner.owned(link).head();
        owner.share("x", SECOND);
        owner.share("x", SECOND);
        mirror.online = false;
        mesh.advance(29 * Intervals.DAY);
        mirror.online = true;
        ChunkId chunk = new ChunkId(first.packs().getFirst(), 0);
        assertThat(reader.network.ask(
                        new Destination.Owner(owner.addressOf(first.zone().hash())),
                        Isolation.PUBLIC,
                        new ZoneRequest.GetChunk(first.zone(), chunk)))
                .contains(ZoneReply.Refusal.NOT_HELD);
        owner.roles.owner().restore(owner.owned(link), "1.1", false);
        assertThat(reader.get(link)).isEqualTo(FIRST);

        mesh.advance(Intervals.DAY);
        assertThat(history()).containsExactly("1.3", "1.2");
        share(THIRD, true, new ShareAttempt());
        assertThat(history()).containsExactly("1.4");
        assertThat(owner.storage.ownPacks().usedBytes()).isEqualTo(PackChunk.BYTES);
    }

    @Test
    void theHistoryStaysWithinItsBudget() {
        owner = mesh.add(new ZoneLimits(0, 10, 1, 1, true, 2L * PackChunk.BYTES, true));
        IntStream.range(0, 6).forEach(_ -> link = owner.share("x", mesh.bytes(9)));
        mesh.advance(2 * Intervals.DAY);
        assertThat(history()).containsExactly("1.6", "1.5", "1.4");
    }

    @Test
    void aBackupRecoversYoungerZonesButNoneThatFollowARecovery() throws IOException {
        String younger = owner.share("y", SECOND);
        restore();
        assertThat(owner.roles.owner().recovery().fetchKeys()).isEmpty();
        owner.roles.owner().recovery().adopt(owner.owned("y"));
        assertThat(owner.get("y")).isEqualTo(SECOND);
        owner.share("y", THIRD);
        assertThat(reader.get(younger)).isEqualTo(THIRD);

        owner.share("z", FIRST);
        restore();
        assertThat(owner.roles.owner().recovery().fetchKeys())
                .singleElement()
                .asString()
                .contains("1 more");
        assertThat(owner.roles.typed().owned("z")).isEmpty();
        byte[] otherTicket = mirror.roles.mirror().grants().invite(MB, "").secret();
        assertThat(mirror.roles.responder().answer(new ZoneRequest.GetKey(otherTicket, Bytes32.ZERO)))
                .isEqualTo(ZoneReply.Refusal.NOT_HELD);
    }

    @Test
    void recoveringOneZoneByNameAlsoKeepsLaterZonesFromAStolenBackup() throws IOException {
        restore();
        owner.roles.owner().recovery().adopt(owner.owned("x"));
        owner.share("diary", SECOND);

        restore();
        assertThat(owner.roles.owner().recovery().fetchKeys())
                .singleElement()
                .asString()
                .contains("1 more");
        assertThat(owner.roles.typed().owned("diary")).isEmpty();
    }

    @Test
    void aSecondRecoveryWithoutARestartAlsoKeepsLaterZonesFromABackup() throws IOException {
        owner.roles.owner().recovery().fetchKeys();
        owner.roles.owner().recovery().adopt(owner.owned("x"));
        FileSystemUtils.deleteRecursively(temp.resolve("backup"));
        FileSystemUtils.copyRecursively(owner.folder(), temp.resolve("backup"));
        owner.roles.owner().recovery().adopt(owner.owned("x"));
        owner.share("diary", SECOND);

        restore();
        owner.roles.owner().recovery().fetchKeys();
        assertThat(owner.roles.typed().owned("diary")).isEmpty();
    }

    @Test
    void anUploadThatNamesNoSourceClearsThePathsAndKeepsTheExclusions() throws IOException {
        ZoneSource watched = new ZoneSource(List.of("/notes"), List.of("*.key"), false);
        share(SECOND, false, new ShareAttempt().from(watched));
        owner.roles.owner().restore(owner.owned(link), "1.1", false);
        assertThat(owner.roles.owned().sourceOf("x")).isEqualTo(watched);

        share(THIRD, false, new ShareAttempt());
        assertThat(owner.roles.owned().sourceOf("x")).isEqualTo(new ZoneSource(List.of(), List.of("*.key"), false));
    }

    @Test
    void aFollowerHearsOfAVersionWhenItsMirrorHasIt() {
        ReadTable.Read read = reader.open(link);
        long start = mesh.nowMillis();
        assertThat(reader.roles.reads().awaitNews(read)).contains(false);
        mesh.time.afterMillis(3_000, () -> owner.share("x", SECOND));
        assertThat(reader.roles.reads().awaitNews(read)).contains(true);
        assertThat(mesh.nowMillis() - start).isEqualTo(25_000 + 3_000);
    }

    @Test
    @Tag("slow")
    void damageThatNobodyReadsIsFoundAndRepairedWithinAMonth() throws IOException {
        link = owner.share("large", mesh.bytes(2 * MB));
        File pack = Stream.of(owner.folder().resolve("zones/own-packs").toFile().listFiles())
                .max(Comparator.comparingLong(File::length))
                .orElseThrow();
        byte[] whole = Files.readAllBytes(pack.toPath());
        byte[] damaged = whole.clone();
        damaged[MB] ^= 1;
        Files.write(pack.toPath(), damaged);
        mesh.advance(32, Intervals.DAY);
        assertThat(pack).hasBinaryContent(whole);
    }

    @Test
    void aWithdrawalDoesNotWaitForARunningShare() {
        ShareRequest request =
                new ShareRequest(Optional.of(new Petname("x")), Optional.empty(), Optional.empty(), false, true, true);
        assertThatThrownBy(() -> owner.roles.owner().share(request, _ -> withdraw()))
                .hasMessageContaining("was withdrawn");
        assertFails(ZoneFailure.Reason.WITHDRAWN, () -> reader.get(link));
    }
}
