package org.nonos.mesh.apps.sharing.zone.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.mirror.Grant;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.apps.sharing.zone.owner.OwnerStore;
import org.nonos.mesh.apps.sharing.zone.owner.ShareAttempt;
import org.nonos.mesh.apps.sharing.zone.owner.ShareRequest;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneRecovery;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneSource;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneStatus;
import org.nonos.mesh.apps.sharing.zone.remote.DirectChoice;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.RootKey;
import org.nonos.mesh.zone.ZoneEntry;
import org.nonos.mesh.zone.ZoneLink;
import org.springframework.util.FileSystemUtils;

/** A share changes nothing before its commit point, and nothing is undone after it. */
class CommitPointTest extends WithMesh {

    /** An upload of this size has several round trips before its last chunk. */
    private static final int LARGE_BYTES = 4 * MB;

    private static final ZoneSource SOURCE = new ZoneSource(List.of("/other"), List.of("*.key"), true);

    private Grant grant;
    private String link;

    @BeforeEach
    void shareTwice() {
        mesh.encodes = false;
        grant = mirror.invite(owner, 6 * MB);
        link = owner.share("x", FIRST);
        owner.share("x", SECOND);
    }

    /** Every option that leaves something behind is used: a short lifetime, other copies, a purge, a direct route, a source. */
    private void share(String name, byte[] content, ShareAttempt attempt) throws IOException {
        owner.roles
                .owner()
                .share(
                        new ShareRequest(
                                Optional.of(new Petname(name)),
                                Optional.of(Intervals.HOUR),
                                Optional.of(1),
                                false,
                                true,
                                false,
                                DirectChoice.DIRECT,
                                Optional.empty()),
                        "title",
                        sink -> sink.add(
                                new ZoneEntry("f", ZoneEntry.Kind.FILE, content.length),
                                new ByteArrayInputStream(content)),
                        attempt.from(SOURCE));
    }

    /** Runs the action once, before the first request of the kind. */
    private void beforeFirst(Class<? extends ZoneRequest> kind, Runnable action) {
        owner.beforeRequest = request -> {
            if (kind.isInstance(request)) {
                owner.beforeRequest = _ -> {};
                action.run();
            }
        };
    }

    private ShareAttempt.Outcome shareAndCancel(String name, ShareAttempt attempt, Class<? extends ZoneRequest> when)
            throws IOException {
        List<ShareAttempt.Outcome> outcomes = new ArrayList<>();
        beforeFirst(when, () -> outcomes.add(attempt.cancel()));
        share(name, mesh.bytes(LARGE_BYTES), attempt);
        mesh.advance(Intervals.SECOND);
        return outcomes.getFirst();
    }

    private List<Object> lasting() {
        OwnerStore store = owner.roles.owned();
        OwnedZone zone = owner.owned("x");
        return List.of(
                store.listed(),
                zone.head(),
                zone.isOvertaken(),
                store.history().of(zone.hash()),
                store.sourceOf("x"),
                store.sourceOf("y"),
                store.notesOf(zone.hash()).title(),
                owner.roles.tickets().direct().of(zone.hash()),
                owner.roles.ownerUpkeep().exposure(zone.hash()),
                owner.storage.ownPacks().usedBytes(),
                mirror.roles.mirror().ledger().of(grant.id()).bytes());
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "y"})
    void aShareThatIsCancelledDuringItsUploadChangesNothing(String name) throws IOException {
        List<Object> before = lasting();

        assertThat(shareAndCancel(name, new ShareAttempt(), ZoneRequest.PutChunk.class))
                .isEqualTo(ShareAttempt.Outcome.CANCELLED);

        assertThat(lasting()).isEqualTo(before);
        assertThat(owner.status(link).state()).isEqualTo(ZoneStatus.State.MIRRORED);
        owner.restart();
        mesh.advance(2, Intervals.HOUR);
        assertThat(lasting()).isEqualTo(before);
        assertThat(reader.get(link)).isEqualTo(SECOND);
        owner.share("x", THIRD);
        assertThat(owner.owned(link).head().version()).hasToString("1.3");
        assertThat(reader.get(link)).isEqualTo(THIRD);
    }

    @Test
    void aShareThatIsCancelledWhileItsFilesAreReadChangesNothing() {
        List<Object> before = lasting();
        ShareAttempt attempt = new ShareAttempt();
        beforeFirst(ZoneRequest.GetHead.class, attempt::cancel);

        assertThatThrownBy(() -> share("x", THIRD, attempt)).hasMessageContaining("cancelled");
        assertThat(lasting()).isEqualTo(before);
    }

    @Test
    void aRefusedShareChangesNothing() {
        List<Object> before = lasting();

        assertThatThrownBy(() -> share("x", new byte[0], new ShareAttempt())).hasMessageContaining("--force");
        assertThat(lasting()).isEqualTo(before);
    }

    @Test
    void aShareForAMirrorThatIsOfflineCanBeCancelledUntilTheOwnerGivesUp() throws IOException {
        mirror.online = false;
        assertThat(shareAndCancel("x", new ShareAttempt(), ZoneRequest.Keep.class))
                .isEqualTo(ShareAttempt.Outcome.CANCELLED);
        mirror.online = true;
        mesh.advance(Intervals.HOUR);

        assertThat(owner.status(link).state()).isEqualTo(ZoneStatus.State.MIRRORED);
        assertThat(reader.get(link)).isEqualTo(SECOND);
    }

    @Test
    void aCancelledOverwriteSignsNothingOfAThief() throws IOException {
        FileSystemUtils.copyRecursively(owner.folder(), temp.resolve("backup"));
        owner.share("x", THIRD);
        FileSystemUtils.deleteRecursively(owner.folder());
        FileSystemUtils.copyRecursively(temp.resolve("backup"), owner.folder());
        owner.restart();

        assertThat(shareAndCancel("x", new ShareAttempt().overwriting(true), ZoneRequest.PutChunk.class))
                .isEqualTo(ShareAttempt.Outcome.CANCELLED);

        assertThat(owner.owned(link).isOvertaken()).isTrue();
        RootKey root = owner.roles.owned().root(owner.owned(link).hash());
        assertFails(ZoneFailure.Reason.CONFLICT, () -> owner.rotate(root, "x", ZoneRecovery.Choice.NONE));
        owner.rotate(root, "x", ZoneRecovery.Choice.OVERWRITE);
        assertThat(reader.get(link)).isEqualTo(SECOND);
    }

    @Test
    void aCancelledShareLeavesAWithdrawnZoneItsName() throws IOException {
        owner.roles.owner().withdraw(owner.owned(link));

        shareAndCancel("x", new ShareAttempt(), ZoneRequest.PutChunk.class);
        assertThat(owner.owned("x").hash()).isEqualTo(owner.owned(link).hash());
    }

    @Test
    void afterItsLastChunkAShareStays() throws IOException {
        assertThat(shareAndCancel("x", new ShareAttempt(), ZoneRequest.PutHead.class))
                .isEqualTo(ShareAttempt.Outcome.TOO_LATE);

        assertThat(reader.get(link)).hasSize(LARGE_BYTES);
        assertThat(owner.roles.owned().history().of(owner.owned(link).hash())).hasSize(1);
        assertThat(owner.roles.owned().sourceOf("x")).isEqualTo(SOURCE);
    }

    @Test
    void aLaterCommandCommitsTheShareThatItBuildsOn() throws IOException {
        ShareAttempt attempt = new ShareAttempt();
        beforeFirst(
                ZoneRequest.PutChunk.class,
                () -> owner.setLabel("x", "git", reader.id.onionAddress().text()));
        share("x", mesh.bytes(LARGE_BYTES), attempt);

        assertThat(attempt.cancel()).isEqualTo(ShareAttempt.Outcome.TOO_LATE);
        mesh.advance(Intervals.SECOND);
        assertThat(reader.get(link)).hasSize(LARGE_BYTES);
        assertThat(reader.open(link).zone().content().labels()).hasSize(1);
    }

    @Test
    @Tag("slow")
    void aNodeThatIsKilledDuringAnUploadFinishesTheShareWithAllItsOptions() {
        beforeFirst(ZoneRequest.PutChunk.class, () -> {
            assertThat(owner.owned("y").written().bytes()).isEqualTo(LARGE_BYTES);
            owner.writesUntilKilled = 0;
        });
        assertThatThrownBy(() -> share("y", mesh.bytes(LARGE_BYTES), new ShareAttempt()))
                .isInstanceOf(VirtualNode.Killed.class);
        owner.restart();
        mesh.advance(Intervals.MINUTE);

        OwnedZone zone = owner.owned("y");
        assertThat(reader.get(ZoneLink.to(zone.address()).secretText())).hasSize(LARGE_BYTES);
        assertThat(owner.roles.owned().hasRoot(zone.hash())).isTrue();
        assertThat(owner.roles.owned().sourceOf("y")).isEqualTo(SOURCE);
        assertThat(owner.roles.tickets().direct().of(zone.hash())).containsExactly(mirror.id);
    }
}
