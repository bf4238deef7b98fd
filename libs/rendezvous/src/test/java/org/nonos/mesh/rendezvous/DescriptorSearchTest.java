package org.nonos.mesh.rendezvous;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.onionservice.BlindedKey;
import org.nonos.mesh.protocol.onionservice.ClientKey;
import org.nonos.mesh.protocol.onionservice.DescriptorContent;
import org.nonos.mesh.protocol.onionservice.DescriptorRing;
import org.nonos.mesh.protocol.onionservice.IntroductionPoint;
import org.nonos.mesh.protocol.onionservice.ServiceDescriptor;
import org.nonos.mesh.protocol.onionservice.ServicePeriod;
import org.nonos.mesh.protocol.topology.VerifiedNodes;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Six directories of whom some say nothing, fail, or hand out what is old: one honest one is enough. */
class DescriptorSearchTest {

    private static final long DAY = 86_400_000L;
    private static final long NOW = 20_000 * DAY + DAY / 2;
    private static final byte[] REALM = {1, 2, 3, 4};

    private final Random random = new Random(20_261_129);
    private final byte[] seed = bytes();
    private final Bytes32 serviceKey = Bytes32.of(new IdentityKey(seed).nodeId().toArray());
    private final ServiceAddress address = ServiceAddress.of(serviceKey);
    private final ClientKey client = new ClientKey(bytes());
    private final NodeId self = NodeId.of(bytes());
    private final List<NodeId> nodes = new ArrayList<>(List.of(self));
    private final Map<NodeId, Directory> directories = new HashMap<>();
    private final Set<NodeId> asked = new HashSet<>();
    private VerifiedNodes verified = VerifiedNodes.NONE;
    private long now = NOW;

    private long elapsedMillis;

    /** What comes on the stream by which a node is asked. */
    private interface Directory {
        List<StreamEvent> answer(NodeId blinded, long stream);
    }

    private static final class Failed extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final EndReason reason;

        Failed(EndReason reason, String sentence) {
            super(sentence);
            this.reason = reason;
        }
    }

    DescriptorSearchTest() {
        for (int i = 0; i < 20; i++) {
            nodes.add(NodeId.of(bytes()));
        }
    }

    private byte[] bytes() {
        byte[] bytes = new byte[32];
        random.nextBytes(bytes);
        return bytes;
    }

    /** The directories answer at once, or never. */
    private Effects<ClientEffect> answering(Queue<StreamEvent> answers) {
        Map<Long, NodeId> opened = new HashMap<>();
        return effect -> {
            if (effect instanceof RequestEffect.Open open) {
                opened.put(open.stream(), open.route().node());
            } else if (effect instanceof StreamEffect.SendFrame(long stream, byte[] frame)
                    && ServiceRequest.decode(frame).asOptional().orElseThrow()
                            instanceof ServiceRequest.Fetch(NodeId blinded)) {
                NodeId node = opened.get(stream);
                asked.add(node);
                answers.addAll(directories.getOrDefault(node, empty()).answer(blinded, stream));
            }
        };
    }

    /** The revision that was found: the handshake's number stands for it. */
    private int find(long millis) {
        return reach(millis, DescriptorContent::handshake);
    }

    private int reach(long millis, Function<DescriptorContent, Integer> attempt) {
        Queue<StreamEvent> answers = new ArrayDeque<>();
        Queue<DescriptorContent> found = new ArrayDeque<>();
        Effects<ClientEffect> out = answering(answers);
        RequestTable<ClientEffect> requests = new RequestTable<>(effect -> effect);
        DirectoryView view = new DirectoryView(self, REALM);
        view.know(nodes.subList(1, nodes.size()));
        view.knowVerified(verified);
        DescriptorSearch search = new DescriptorSearch(
                new ClientInput.Connect(address, client, 80, "x", Set.of(), millis, result -> true),
                1_000 * millis,
                requests,
                view,
                random,
                (content, then, effects) -> found.add(content),
                (failure, then, effects) -> {
                    throw new Failed(failure.reason(), failure.sentence());
                });
        search.begin(new Clocks(now, 0), out);
        for (elapsedMillis = 0; elapsedMillis <= millis; elapsedMillis += 250) {
            Clocks clocks = new Clocks(now, 1_000 * elapsedMillis);
            requests.expire(clocks, out);
            search.tick(clocks, out);
            while (!answers.isEmpty()) {
                requests.take(answers.remove(), clocks, out);
            }
            if (!found.isEmpty()) {
                try {
                    return attempt.apply(found.remove());
                } catch (Failed e) {
                    search.ledNowhere(new RequestFailure(e.reason, String.valueOf(e.getMessage())), clocks, out);
                }
            }
        }
        throw new AssertionError("the search outlasts its time");
    }

    private ServiceDescriptor descriptor(ServicePeriod period, int revision, long expires) {
        IntroductionPoint point = new IntroductionPoint(NodeId.of(bytes()), NodeId.of(bytes()), bytes());
        return ServiceDescriptor.make(
                BlindedKey.of(seed, serviceKey, period),
                serviceKey,
                new DescriptorContent(revision, List.of(point)),
                List.of(),
                revision,
                expires,
                random);
    }

    /** The six of a period. */
    private List<NodeId> directoriesOf(ServicePeriod period) {
        NodeId blinded = BlindedKey.publicKey(serviceKey, period).asOptional().orElseThrow();
        return new DescriptorRing(REALM, period).directories(blinded, nodes);
    }

    private static Directory honest(ServiceDescriptor descriptor) {
        return honest(descriptor, empty());
    }

    private static Directory honest(ServiceDescriptor descriptor, Directory forOtherKeys) {
        return (blinded, stream) ->
                (descriptor.blindedKey().equals(blinded) ? handsOut(descriptor) : forOtherKeys).answer(blinded, stream);
    }

    private static Directory handsOut(ServiceDescriptor descriptor) {
        return (blinded, stream) ->
                List.of(says(stream, ServiceRequest.Answer.OK), new StreamEvent.Received(stream, descriptor.encoded()));
    }

    private static Directory empty() {
        return (blinded, stream) -> List.of(says(stream, ServiceRequest.Answer.NOT_FOUND));
    }

    private static StreamEvent says(long stream, ServiceRequest.Answer answer) {
        return new StreamEvent.Received(stream, new byte[] {answer.wireByte()});
    }

    private static Directory silent() {
        return (blinded, stream) -> List.of();
    }

    private static Directory broken() {
        return (blinded, stream) -> List.of(new StreamEvent.Broken(stream, EndReason.FAILED, "broken"));
    }

    @Test
    void eitherSetOfDirectoriesIsEnoughWhileTheOtherIsSilent() {
        verified = new VerifiedNodes(
                IntStream.range(0, 6).boxed().collect(Collectors.toMap(_ -> NodeId.of(bytes()), i -> "11." + i)));
        Directory honest = honest(descriptor(ServicePeriod.at(NOW), 7, NOW + 1_000));
        for (boolean unverifiedHost : List.of(false, true)) {
            verified.networks().keySet().forEach(node -> directories.put(node, unverifiedHost ? silent() : honest));
            directoriesOf(ServicePeriod.at(NOW))
                    .forEach(node -> directories.put(node, unverifiedHost ? honest : silent()));
            assertThat(find(30_000)).isEqualTo(7);
            assertThat(elapsedMillis).isEqualTo(unverifiedHost ? 2_000 : 0);
        }
    }

    @Test
    void twoAreAskedAtFirstAndOneMoreEveryTwoSeconds() {
        directoriesOf(ServicePeriod.at(NOW)).forEach(directory -> directories.put(directory, silent()));
        for (int waits = 1; waits <= 3; waits++) {
            long millis = 2_000L * waits;
            asked.clear();
            assertThatThrownBy(() -> find(millis)).isInstanceOf(Failed.class);
            assertThat(asked).hasSize(1 + waits);
            assertThat(elapsedMillis).isEqualTo(millis);
        }
    }

    @Test
    void thisNodesOwnDirectoryIsUsedAsOftenAsAnyOther() {
        nodes.subList(DescriptorRing.DIRECTORIES, nodes.size()).clear();
        nodes.forEach(node -> directories.put(
                node, honest(descriptor(ServicePeriod.at(NOW), node.equals(self) ? 7 : 6, NOW + 1_000))));

        assertThat(IntStream.range(0, 60).filter(_ -> find(30_000) == 7).count())
                .isBetween(2L, 19L);
    }

    @Test
    void theDescriptorOfAnotherPeriodCountsAsNothing() {
        ServiceDescriptor other = descriptor(ServicePeriod.at(NOW - DAY), 7, NOW + 1_000);
        directoriesOf(ServicePeriod.at(NOW)).forEach(directory -> directories.put(directory, handsOut(other)));
        assertThatThrownBy(() -> find(30_000)).hasMessageContaining("no node keeps a descriptor");
    }

    @Test
    void oneHonestDirectoryAmongSilentOnesIsFoundLongBeforeTheTimeIsOver() {
        List<NodeId> six = directoriesOf(ServicePeriod.at(NOW));
        six.forEach(directory -> directories.put(directory, silent()));
        directories.put(six.getLast(), honest(descriptor(ServicePeriod.at(NOW), 7, NOW + 1_000)));
        assertThat(find(30_000)).isEqualTo(7);
    }

    @Test
    void directoriesThatAreAllSilentCostTheTimeThatWasGivenAndNoMore() {
        directoriesOf(ServicePeriod.at(NOW)).forEach(directory -> directories.put(directory, silent()));
        assertThatThrownBy(() -> find(10_000))
                .isInstanceOfSatisfying(
                        Failed.class, e -> assertThat(e.reason).isIn(EndReason.TIMEOUT, EndReason.FAILED))
                .hasMessageContaining("did not answer");
        assertThat(asked).containsExactlyInAnyOrderElementsOf(directoriesOf(ServicePeriod.at(NOW)));
    }

    @Test
    void aNodeThatReachesOnlyItsOwnDirectoryDoesNotCallTheServiceOffline() {
        nodes.subList(DescriptorRing.DIRECTORIES, nodes.size()).clear();
        nodes.forEach(node -> directories.put(node, node.equals(self) ? empty() : broken()));

        assertThatThrownBy(() -> find(30_000))
                .hasMessageContaining("did not answer")
                .hasMessageNotContaining("offline");
    }

    @Test
    void oneSilentDirectoryDoesNotHideThatTheServiceIsOffline() {
        directories.put(directoriesOf(ServicePeriod.at(NOW)).getFirst(), silent());

        assertThatThrownBy(() -> find(30_000)).hasMessageContaining("it is offline");
    }

    @Test
    void halfOfTheDirectoriesMayBeLost() {
        ServicePeriod period = ServicePeriod.at(NOW);
        List<NodeId> six = directoriesOf(period);
        ServiceDescriptor made = descriptor(period, 7, NOW + 1_000);
        for (int i = 0; i < six.size(); i++) {
            directories.put(six.get(i), i < six.size() / 2 ? broken() : honest(made));
        }
        for (int i = 0; i < 20; i++) {
            assertThat(find(30_000)).isEqualTo(7);
        }
    }

    /** Revision 6, and one directory has 7. */
    private void allButOneHandOutAnOldOne(long expires) {
        ServicePeriod period = ServicePeriod.at(NOW);
        List<NodeId> six = directoriesOf(period);
        six.forEach(directory -> directories.put(directory, handsOut(descriptor(period, 6, expires))));
        directories.put(six.getFirst(), honest(descriptor(period, 7, NOW + 1_000)));
    }

    @Test
    void whatHasExpiredCountsAsNothing() {
        allButOneHandOutAnOldOne(NOW - 1);
        for (int i = 0; i < 20; i++) {
            assertThat(find(30_000)).isEqualTo(7);
        }
    }

    @Test
    void whoGotNowhereWithARevisionIsGivenANewerOneByTheDirectoryThatHasIt() {
        allButOneHandOutAnOldOne(NOW + 1_000);
        for (int i = 0; i < 20; i++) {
            assertThat(reach(30_000, content -> only(7, content))).isEqualTo(7);
        }
    }

    @Test
    void whereNoRevisionLeadsAnywhereTheLastFailureIsToldAfterThree() {
        ServicePeriod period = ServicePeriod.at(NOW);
        List<NodeId> six = directoriesOf(period);
        for (int i = 0; i < six.size(); i++) {
            directories.put(six.get(i), honest(descriptor(period, 6 + i, NOW + 1_000)));
        }
        List<Integer> tried = new ArrayList<>();
        assertThatThrownBy(() -> reach(30_000, content -> {
                    tried.add(content.handshake());
                    return only(99, content);
                }))
                .hasMessage("revision " + tried.getLast() + " leads nowhere");
        assertThat(tried).isSorted().doesNotHaveDuplicates().hasSizeLessThanOrEqualTo(3);
    }

    private static int only(int revision, DescriptorContent content) {
        if (content.handshake() != revision) {
            throw new Failed(EndReason.FAILED, "revision " + content.handshake() + " leads nowhere");
        }
        return revision;
    }

    /** A service publishes for both periods around a change, so a clock that is off by an hour finds it. */
    @Test
    void clocksOnBothSidesOfAChangeOfPeriodFindTheService() {
        long change = 20_001 * DAY;
        long published = change - 1_800_000;
        for (ServicePeriod period : ServicePeriod.around(published)) {
            ServiceDescriptor made = descriptor(period, (int) period.number(), published + 10_800_000);
            for (NodeId directory : directoriesOf(period)) {
                Directory before = directories.getOrDefault(directory, broken());
                directories.put(directory, honest(made, before));
            }
        }
        now = change - 1;
        assertThat(find(30_000)).isEqualTo((int) ServicePeriod.at(change - 1).number());
        now = change;
        assertThat(find(30_000))
                .isEqualTo((int) ServicePeriod.at(change).number())
                .isNotEqualTo((int) ServicePeriod.at(change - 1).number());
    }
}
