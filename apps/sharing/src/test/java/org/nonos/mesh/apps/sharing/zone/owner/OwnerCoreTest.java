package org.nonos.mesh.apps.sharing.zone.owner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.remote.HeadClient;
import org.nonos.mesh.apps.sharing.zone.remote.MirrorClient.Result;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.HeadSettings;
import org.nonos.mesh.zone.RootKey;
import org.nonos.mesh.zone.WorkingKey;
import org.nonos.mesh.zone.ZoneHead;

/** The order of a visit's effects, with scripted answers and no network. */
class OwnerCoreTest {
    private static final long NOW_MILLIS = 1_780_000_000_000L;
    private static final NodeId SELF = node(0);
    private static final NodeId INVITED = node(1);
    private static final List<NodeId> OPEN =
            IntStream.range(2, 12).mapToObj(OwnerCoreTest::node).toList();

    private final Random random = new Random(1);
    private final OwnedZone zone = newZone();
    private final List<OwnerEffect> effects = new ArrayList<>();
    private Function<NodeId, Result> mirrors = _ -> Result.COMPLETE;
    private OwnerInput commit = new OwnerInput.Done();

    private static NodeId node(int number) {
        return new NodeId(Hashes.sha256(new byte[] {(byte) number}));
    }

    private OwnedZone newZone() {
        WorkingKey key = RootKey.generate(random).newWorkingKey(1, random);
        ZoneHead head = HeadWriter.signed(key.publish(
                Optional.empty(),
                WrittenVersion.EMPTY.content(),
                new HeadSettings(new Realm("zones"), Intervals.DAY, 3, List.of(INVITED)),
                NOW_MILLIS,
                random));
        return new OwnedZone(
                "x",
                key.address(),
                key.encodeSecret(),
                head,
                WrittenVersion.EMPTY,
                List.of(),
                Optional.empty(),
                PossibleHolders.NONE);
    }

    /** Places a staged share, and returns how the visit has ended. */
    private OwnerEffect.Finish place() {
        OwnerCore core = new OwnerCore(OwnerCore.Trigger.CHANGE, SELF, 8, random);
        OwnerInput input = new OwnerInput.Done();
        while (true) {
            boolean staged = !effects.contains(new OwnerEffect.Commit());
            OwnerEffect effect = core.step(
                    input,
                    new ZoneFacts(
                            zone,
                            NOW_MILLIS,
                            NOW_MILLIS,
                            staged,
                            true,
                            false,
                            true,
                            false,
                            true,
                            OPEN,
                            Optional.empty(),
                            Optional.of(new DeliveredHeads.Delivered(
                                    zone.head().version(), zone.head().expiresAtMillis(), false))));
            if (effect instanceof OwnerEffect.Finish end) {
                return end;
            }
            effects.add(effect);
            input = answer(effect);
        }
    }

    private OwnerInput answer(OwnerEffect effect) {
        return switch (effect) {
            case OwnerEffect.Connect _ -> new OwnerInput.Connected(Set.of(), false, false, Optional.empty(), false);
            case OwnerEffect.ListCandidates _ ->
                new OwnerInput.Candidates(
                        Stream.concat(Stream.of(INVITED), OPEN.stream()).toList(), Set.of(INVITED), 1);
            case OwnerEffect.Keep it ->
                new OwnerInput.Kept(
                        it.mirrors().stream().collect(Collectors.toMap(Function.identity(), mirrors)), Set.of());
            case OwnerEffect.Probe it -> new OwnerInput.Probed(it.mirrors().subList(0, 2));
            case OwnerEffect.Commit _ -> commit;
            case OwnerEffect.Deposit _ -> new OwnerInput.Deposited(List.of());
            case OwnerEffect.Announce it ->
                new OwnerInput.Announced(new HeadClient.Delivery(Set.copyOf(it.directories()), Set.of()));
            default -> new OwnerInput.Done();
        };
    }

    private List<String> kinds() {
        return effects.stream().map(it -> it.getClass().getSimpleName()).toList();
    }

    private List<OwnerEffect.Keep> requests() {
        return effects.stream()
                .filter(OwnerEffect.Keep.class::isInstance)
                .map(OwnerEffect.Keep.class::cast)
                .toList();
    }

    @Test
    void nothingIsStoredOrAnnouncedBeforeTheCommit() {
        assertThat(place().complete()).isTrue();

        assertThat(kinds())
                .startsWith("Connect", "ListCandidates", "Keep", "Keep", "Keep", "Commit")
                .containsSubsequence("Commit", "RecordHolders", "Deposit", "NameMirrors", "Announce");
    }

    @Test
    void twoMirrorsGetAnUploadAndTheThirdFetches() {
        place();

        assertThat(requests())
                .containsExactly(
                        new OwnerEffect.Keep(List.of(INVITED), ZoneRequest.Mode.UPLOAD),
                        new OwnerEffect.Keep(List.of(OPEN.get(0)), ZoneRequest.Mode.UPLOAD),
                        new OwnerEffect.Keep(List.of(OPEN.get(1)), ZoneRequest.Mode.FETCH));
    }

    @Test
    void aCancelledShareIsOnlyTakenBackFromTheMirrorThatWasAsked() {
        mirrors = _ -> Result.STOPPED;
        commit = new OwnerInput.Cancelled();
        place();

        assertThat(kinds()).containsExactly("Connect", "ListCandidates", "Keep", "Commit", "Abandon");
        assertThat(effects.getLast()).isEqualTo(new OwnerEffect.Abandon(List.of(INVITED)));
    }

    @Test
    void aCommitThatFailsIsReportedAndAnnouncesNothing() {
        commit = new OwnerInput.Failed(new ZoneFailure(ZoneFailure.Reason.NO_ROOM, "The disk is full."));
        OwnerEffect.Finish end = place();

        assertThat(end.complete()).isFalse();
        assertThat(end.status().warnings()).containsExactly("The disk is full.");
        assertThat(kinds()).doesNotContain("Announce", "Deposit");
    }

    @Test
    void silentOpenMirrorsAreAskedLastAndFourFailuresEndTheSearch() {
        mirrors = _ -> Result.UNREACHABLE;
        OwnerEffect.Finish end = place();

        assertThat(requests())
                .flatExtracting(OwnerEffect.Keep::mirrors)
                .containsExactly(INVITED, OPEN.get(0), OPEN.get(3), OPEN.get(4), OPEN.get(5));
        assertThat(end.status().problems()).containsExactly(new OwnerWarning(OwnerWarning.Kind.MIRROR_ABSENT, INVITED));
        assertThat(kinds()).doesNotContain("NameMirrors");
    }
}
