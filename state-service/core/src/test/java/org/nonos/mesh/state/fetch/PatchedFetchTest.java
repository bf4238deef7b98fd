package org.nonos.mesh.state.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.state.reuse.PreviousVersions.inserted;
import static org.nonos.mesh.state.reuse.PreviousVersions.random;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.proof.attached.TrapdoorKey;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.PatchName;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.FailureCause;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.TransferInfo;
import org.nonos.mesh.state.catalogue.Tables;
import org.nonos.mesh.state.patch.PatchEncoder;
import org.nonos.mesh.state.patch.RandomBytes;

/** A publisher releases versions of 1 MB, each with 10 kB inserted, together with their patches. */
@Tag("slow")
class PatchedFetchTest {

    private static final int GET_SHARD = 8;
    private static final int GET_PADDING = 9;
    private static final int WHOLE_ANSWERS = 16;

    private final SimulatedMesh mesh = new SimulatedMesh(78, 3);
    private final Node publisher = mesh.nodes.get(0);
    private final Node follower = mesh.nodes.get(1);
    private final Node seed = mesh.nodes.get(2);
    private final Map<Bytes32, byte[]> contents = new HashMap<>();
    private Bytes32 first;
    private Bytes32 lastPatch;

    @BeforeEach
    void runTheFirstVersion() {
        mesh.linkAll();
        first = publish(random(1, 1_000_000));
        update(follower, Optional.empty(), first);
    }

    private Bytes32 publish(byte[] content) {
        Bytes32 id = publisher.publish("app", content);
        contents.put(id, content);
        mesh.run(400);
        return id;
    }

    private Bytes32 publishAfter(Bytes32 base) {
        return publish(inserted(contents.get(base), 300_000, random(contents.size() + 1, 10_000)));
    }

    private Bytes32 release(Bytes32 base) {
        Bytes32 target = publishAfter(base);
        publishPatch(publisher, base, target);
        return target;
    }

    private void publishPatch(Node by, Bytes32 base, Bytes32 target) {
        publishPatch(by, new PatchName(Optional.of(base), target), encode(contents.get(base), contents.get(target)));
    }

    private void publishPatch(Node by, PatchName name, byte[] patch) {
        by.version = name.version();
        lastPatch = by.publish(name.name(), patch);
        by.version = "1";
        mesh.run(400);
    }

    private static byte[] encode(byte[] base, byte[] target) {
        ByteArrayOutputStream patch = new ByteArrayOutputStream();
        try {
            assertThat(PatchEncoder.encode(
                            RandomBytes.of(base), RandomBytes.of(target), 2L * target.length, patch, _ -> {}))
                    .isTrue();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return patch.toByteArray();
    }

    /** The seed follows in public, and the follower is hidden. */
    private void begin(Node node, Optional<Bytes32> running, Bytes32 next, long trafficLeftBytes) {
        boolean listed = node.equals(seed);
        node.seen.clear();
        node.step(new StateInput.Claim(
                "follow:app", Set.of(next), Set.copyOf(running.stream().toList()), listed, _ -> true));
        node.step(new StateInput.Fetch(
                next, FetchOptions.DEFAULT.withBase(running), !listed, true, trafficLeftBytes, _ -> true));
    }

    /** Returns how many answers the node has asked for. */
    private long finish(Node node, Bytes32 target) {
        mesh.run(20_000);
        assertThat(node.holds(target)).as("%s", node.transfer()).isTrue();
        assertThat(node.content(target)).isEqualTo(contents.get(target));
        return node.requests(GET_SHARD) + node.requests(GET_PADDING);
    }

    private long update(Node node, Optional<Bytes32> running, Bytes32 next) {
        begin(node, running, next, Long.MAX_VALUE);
        return finish(node, next);
    }

    private long updateFromFirst(Bytes32 next) {
        return update(follower, Optional.of(first), next);
    }

    @Test
    void aHiddenFollowerFetchesOneChunkAndNeitherKeepsNorAnnouncesThePatch() {
        Bytes32 second = release(first);

        assertThat(updateFromFirst(second)).isOne();

        assertThat(follower.files()).containsOnlyKeys(first, second);
        assertThat(follower.seen).noneMatch(StateEffect.Gossip.class::isInstance);
        assertThat(follower.seen)
                .noneMatch(it -> it instanceof StateEffect.OpenLegs legs && legs.secrecy() == Secrecy.ANNOUNCED);
        assertThat(follower.transferCount()).isEqualTo(2);
        assertThat(follower.transfer().progress().patchBytes()).isEqualTo(publisher.content(lastPatch).length);
        assertThat(follower.transfer().holders()).containsExactly(publisher.id());
    }

    @Test
    void aChainHasAtMostEightPatches() {
        List<Bytes32> versions = Stream.iterate(first, this::release)
                .limit(2 * PatchChain.MAX_LINKS + 2)
                .toList();
        Bytes32 middle = versions.get(PatchChain.MAX_LINKS);

        assertThat(updateFromFirst(middle)).isEqualTo(PatchChain.MAX_LINKS);
        assertThat(follower.files()).containsOnlyKeys(first, middle);
        assertThat(follower.stored(Tables.MARK)).hasSize(2);
        assertThat(update(follower, Optional.of(middle), versions.getLast())).isGreaterThanOrEqualTo(WHOLE_ANSWERS);
    }

    @Test
    void theCheapestChainIsTaken() {
        Bytes32 fourth = release(release(release(first)));
        publishPatch(publisher, first, fourth);

        assertThat(updateFromFirst(fourth)).isOne();
    }

    @Test
    void aFirstDownloadIsCompressed() {
        Bytes32 zeros = publish(new byte[1_000_000]);
        publishPatch(publisher, new PatchName(Optional.empty(), zeros), encode(new byte[0], contents.get(zeros)));

        assertThat(update(follower, Optional.empty(), zeros)).isOne();
        assertThat(update(seed, Optional.empty(), zeros)).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anotherFollowsHiddenCopyIsNoBase(boolean unlisted) {
        Bytes32 second = release(first);
        follower.seen.clear();

        follower.step(new StateInput.Fetch(second, FetchOptions.DEFAULT, unlisted, _ -> true));

        assertThat(finish(follower, second)).isGreaterThanOrEqualTo(WHOLE_ANSWERS);
    }

    @Test
    void aPatchThatWasReadAnonymouslyIsFetchedAgain() {
        update(seed, Optional.empty(), first);
        Bytes32 second = release(first);
        seed.step(new StateInput.Fetch(lastPatch, FetchOptions.DEFAULT, true, _ -> true));
        mesh.run(5_000);
        assertThat(seed.holds(lastPatch)).isTrue();

        assertThat(update(seed, Optional.of(first), second)).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void thePatchedContentIsComparedWithTheAttachedProof(boolean fits) {
        TrapdoorKey key = TrapdoorKey.fromSeed(1, 14);
        byte[] next = inserted(contents.get(first), 5, new byte[5]);
        publisher.attaches = Optional.of(key.prove(Hashes.sha256(fits ? next : contents.get(first))));
        Bytes32 second = publish(next);
        publisher.attaches = Optional.empty();
        publishPatch(publisher, first, second);

        begin(follower, Optional.of(first), second, Long.MAX_VALUE);
        mesh.run(20_000);

        assertThat(follower.requests(GET_SHARD)).isOne();
        assertThat(follower.holds(second)).isEqualTo(fits);
        assertThat(follower.files()).hasSize(fits ? 2 : 1);
    }

    @Test
    void aFollowThatKnowsThatNoPatchComesDoesNotWait() {
        Bytes32 second = publishAfter(first);
        begin(follower, Optional.of(first), second, Long.MAX_VALUE);
        mesh.run(1_000);
        assertThat(follower.requests(GET_SHARD)).isZero();
        begin(follower, Optional.empty(), second, Long.MAX_VALUE);
        mesh.run(1_000);
        assertThat(follower.requests(GET_SHARD)).isPositive();
    }

    @Test
    void aStrangersPatchIsIgnored() {
        Bytes32 second = publishAfter(first);
        publishPatch(seed, first, second);

        assertThat(updateFromFirst(second)).isGreaterThanOrEqualTo(WHOLE_ANSWERS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFalsePatchFallsBackToTheWholeCapsule(boolean wellFormed) {
        Bytes32 second = publishAfter(first);
        byte[] other = contents.get(second).clone();
        other[900_000]++;
        publishPatch(
                publisher,
                new PatchName(Optional.of(first), second),
                wellFormed ? encode(contents.get(first), other) : random(9, 500));

        assertThat(updateFromFirst(second)).isGreaterThan(WHOLE_ANSWERS);

        assertThat(follower.seen).containsOnlyOnce(new StateEffect.Counted(StateEffect.Happening.PATCH_FAILED, 1));
        assertThat(follower.complaints()).isEmpty();
        assertThat(follower.files()).containsOnlyKeys(first, second);
    }

    @Test
    void aSeedServesThePatchAfterThePublisherHasLeft() {
        update(seed, Optional.empty(), first);
        Bytes32 second = release(first);
        assertThat(update(seed, Optional.of(first), second)).isOne();
        seed.restart();
        publisher.host.kill();

        assertThat(updateFromFirst(second)).isOne();
    }

    @Test
    void aPatchThatLeftWithItsPublisherDoesNotKeepTheFollowerFromASeed() {
        Bytes32 second = release(first);
        update(seed, Optional.empty(), second);
        publisher.host.kill();

        assertThat(updateFromFirst(second)).isGreaterThanOrEqualTo(WHOLE_ANSWERS);
    }

    @Test
    void patchesGoWithTheirTargetsOnEveryNode() {
        update(seed, Optional.empty(), first);
        Bytes32 running = first;
        for (int release = 0; release < 20; release++) {
            Bytes32 next = release(running);
            publisher.step(new StateInput.Remove(running, false, _ -> true));
            assertThat(update(seed, Optional.of(running), next)).isOne();
            running = next;
        }

        assertThat(publisher.files()).containsOnlyKeys(running, lastPatch);
        assertThat(seed.files()).hasSize(4).containsKeys(running, lastPatch);
    }

    @Test
    void denyingTheTargetDeletesAndRefusesItsPatch() {
        update(seed, Optional.empty(), first);
        Bytes32 second = release(first);
        update(seed, Optional.of(first), second);

        seed.step(new StateInput.Deny(Set.of(Manifest.denyHash(second)), true, Set.of(), _ -> true));
        Reply<TransferInfo> reply = seed.ask(ask -> new StateInput.Fetch(lastPatch, FetchOptions.DEFAULT, ask));

        assertThat(reply).isInstanceOf(Reply.Refused.class);
        assertThat(seed.files()).containsOnlyKeys(first);
    }

    @Test
    void aMismatchFallsBackToTheCompressedCapsule() {
        Bytes32 zeros = publish(new byte[1_000_000]);
        publishPatch(
                publisher, new PatchName(Optional.of(first), zeros), encode(contents.get(first), contents.get(first)));
        follower.searchMillis = 5_000;
        begin(follower, Optional.of(first), zeros, Long.MAX_VALUE);
        mesh.run(2_000);
        publishPatch(publisher, new PatchName(Optional.empty(), zeros), encode(new byte[0], contents.get(zeros)));

        assertThat(finish(follower, zeros)).isEqualTo(2);
        assertThat(follower.files()).containsOnlyKeys(first, zeros);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60_000})
    void aFollowerThatHearsOfTheReleaseFirstWaitsForThePatch(int encodingMillis) {
        Bytes32 second = publishAfter(first);
        mesh.run(encodingMillis);
        begin(follower, Optional.of(first), second, Long.MAX_VALUE);
        mesh.run(1_000);
        publishPatch(publisher, first, second);

        assertThat(finish(follower, second)).isOne();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 200, 400, 600, 800, 1_000, 3_000})
    void aRestartAtAnyStepStillUsesThePatches(int afterMillis) {
        Bytes32 third = release(release(first));
        follower.searchMillis = 5_000;
        begin(follower, Optional.of(first), third, Long.MAX_VALUE);
        mesh.run(afterMillis);
        follower.restart();

        assertThat(finish(follower, third)).isBetween(2L, 4L);
        assertThat(follower.files()).containsOnlyKeys(first, third);
        assertThat(follower.stored(Tables.MARK)).hasSize(2);
    }

    @Test
    void aCancelledFetchKeepsItsPatchForTheNextAttempt() {
        Bytes32 second = release(first);
        follower.searchMillis = 5_000;
        begin(follower, Optional.of(first), second, Long.MAX_VALUE);
        mesh.run(3_000);
        follower.step(new StateInput.CancelFetch(second, _ -> true));
        mesh.run(20_000);
        assertThat(follower.holds(second)).isFalse();

        assertThat(updateFromFirst(second)).isZero();
    }

    @Test
    void aFollowThatEndsWhileThePatchIsAppliedLeavesNoFile() {
        follower.searchMillis = 5_000;
        begin(follower, Optional.of(first), release(first), Long.MAX_VALUE);
        mesh.run(3_000);

        follower.step(new StateInput.Claim("follow:app", Set.of(), Set.of(), false, _ -> true));
        mesh.run(20_000);

        assertThat(follower.files()).isEmpty();
    }

    @Test
    void theTrafficLimitIsComparedWithThePatch() {
        Bytes32 second = release(first);
        begin(follower, Optional.of(first), second, 50_000);
        mesh.run(10_000);
        assertThat(follower.transfer().cause()).isEqualTo(FailureCause.TRAFFIC);
        assertThat(follower.requests(GET_SHARD)).isZero();

        begin(follower, Optional.of(first), second, 200_000);

        assertThat(finish(follower, second)).isOne();
    }
}
