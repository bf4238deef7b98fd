package org.nonos.mesh.gateway.event;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.nonos.mesh.gateway.identity.HybridIdentity;
import org.nonos.mesh.gateway.identity.TestIdentities;
import org.nonos.mesh.protocol.clock.ClockCheck;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.simulation.SimulatedDisk;

/** Runs event cores on simulated disks in virtual time. Frames arrive in order and at once, unless a test intercepts them. */
final class EventMesh {
    static final long START_MILLIS = 1_800_000_000_000L;
    static final long WEEK_MILLIS = 7 * 86_400_000L;
    static final String MESSAGE = "operator-event";

    private final Map<NodeId, Node> nodes = new LinkedHashMap<>();
    private final Deque<Runnable> pending = new ArrayDeque<>();
    private final Random random = new Random(1);
    long elapsedMillis;
    boolean closed = true;
    EventLimits limits = new EventLimits(WEEK_MILLIS, 64 << 20, 64 << 20);

    final class Node {
        final HybridIdentity identity;
        final NodeId id;
        final SimulatedDisk disk = new SimulatedDisk(0);
        final List<String> refusals = new ArrayList<>();
        /** Has what this node has sent to peers that the test plays itself. */
        final List<EventMessage> sentOutside = new ArrayList<>();

        final Set<Node> peers = new LinkedHashSet<>();
        Predicate<EventMessage> loses = _ -> false;
        long clockAheadMillis;
        long sleptMillis;
        int expiredUndelivered;
        Optional<ClockDoubt> clockDoubt = Optional.empty();
        boolean savesTraffic;
        boolean shortOfDisk;
        long receivedBytes;
        SendOutcome.Kind lastSent;
        Journal journal;
        private EventCore core;
        private long visibleId;

        Node(HybridIdentity identity) {
            this.identity = identity;
            this.id = identity.classical().nodeId();
            nodes.put(id, this);
            restart();
        }

        void restart() {
            List.copyOf(peers).forEach(peer -> unlink(this, peer));
            ClockCheck check = new ClockCheck(this::wallMillis, this::steadyMillis, this::peersAgree);
            clockDoubt = Optional.empty();
            journal = new Journal(disk, limits, List.of("link-up"), check::confirms, clocks());
            core = new EventCore(
                    identity,
                    random,
                    journal,
                    disk,
                    limits,
                    new EventCore.Surroundings(() -> closed, () -> savesTraffic, () -> shortOfDisk),
                    clocks());
            tell(new EventInput.Tick(0));
        }

        long wallMillis() {
            return START_MILLIS + elapsedMillis + clockAheadMillis;
        }

        private long steadyMillis() {
            return elapsedMillis - sleptMillis;
        }

        private Clocks clocks() {
            return new Clocks(wallMillis(), 1_000 * steadyMillis());
        }

        private boolean peersAgree() {
            return peers.stream().anyMatch(peer -> peer.clockAheadMillis == clockAheadMillis);
        }

        void tell(EventInput input) {
            step(input);
            settle();
        }

        void step(EventInput input) {
            core.step(input, clocks(), effect -> {
                switch (effect) {
                    case EventEffect.Persist it -> disk.write(it.writes());
                    case EventEffect.Answer<?> it -> it.deliver();
                    case EventEffect.SendFrame it -> transmit(it);
                    case EventEffect.Gossip it ->
                        pending.add(() -> nodes.values()
                                .forEach(node -> node.step(
                                        new EventInput.Gossiped(it.event().encode()))));
                    case EventEffect.SealSoon _ -> pending.add(() -> step(new EventInput.Seal()));
                    case EventEffect.RepairSoon it -> pending.add(() -> step(it.input()));
                    case EventEffect.Visible it -> visibleId = it.id();
                    case EventEffect.ExpiredUndelivered it -> expiredUndelivered += it.events();
                    case EventEffect.ClockDoubted it -> clockDoubt = it.doubt();
                    case EventEffect.Refused it -> refusals.add(it.reason());
                }
            });
        }

        private void transmit(EventEffect.SendFrame frame) {
            Node peer = nodes.get(frame.peer());
            byte[] payload = frame.message().encode();
            if (peer == null) {
                sentOutside.add(frame.message());
            } else if (!peer.loses.test(frame.message())) {
                peer.receivedBytes += payload.length;
                pending.add(() -> peer.step(new EventInput.FrameIn(id, payload)));
            }
        }

        /** Sends the texts at once, and returns for each how long it was told to wait. */
        List<Long> send(String type, List<String> texts) {
            List<Long> answers = new ArrayList<>();
            texts.forEach(text ->
                    step(new EventInput.Send(event(identity, wallMillis(), type, text), Optional.empty(), outcome -> {
                        lastSent = outcome.kind();
                        return answers.add(outcome.waitMillis());
                    })));
            settle();
            return answers;
        }

        long send(String type, String text) {
            return send(type, List.of(text)).getFirst();
        }

        void hear(NodeId from, EventMessage message) {
            tell(new EventInput.FrameIn(from, message.encode()));
        }

        JournalReader reader(long lastSeenId, Set<String> types, Set<String> topics) {
            return new JournalReader(
                    journal, disk, new JournalReader.Filter(types, MESSAGE, topics), OptionalLong.of(lastSeenId));
        }

        List<JournalReader.Item> read(JournalReader reader) {
            List<JournalReader.Item> items = new ArrayList<>();
            while (reader.isBehind(visibleId)) {
                items.addAll(reader.next(visibleId));
            }
            return items;
        }

        /** Returns the texts of the operator events that this node keeps, with "gap" in the place of a gap. */
        List<String> texts(String... topics) {
            return words(read(reader(0, Set.of(MESSAGE), Set.of(topics))));
        }
    }

    static OperatorEvent event(HybridIdentity issuer, long atMillis, String type, String text) {
        return OperatorEvent.sign(issuer.classical(), atMillis, type, new TreeMap<>(Map.of("text", text)));
    }

    static List<String> words(List<JournalReader.Item> items) {
        return items.stream()
                .map(item -> switch (item) {
                    case JournalReader.Gap _ -> "gap";
                    case JournalReader.Happened it -> it.activity().attributes().get("text");
                    case JournalReader.Message it -> it.event().attributes().get("text");
                })
                .toList();
    }

    static List<String> numbers(int from, int to) {
        return IntStream.range(from, to).mapToObj(String::valueOf).toList();
    }

    Node add(int number) {
        return new Node(TestIdentities.of(number));
    }

    Node add(HybridIdentity identity) {
        return new Node(identity);
    }

    void link(Node one, Node other) {
        one.peers.add(other);
        other.peers.add(one);
        one.step(new EventInput.LinkUp(other.id));
        other.tell(new EventInput.LinkUp(one.id));
    }

    void unlink(Node one, Node other) {
        one.peers.remove(other);
        other.peers.remove(one);
        one.step(new EventInput.LinkDown(other.id));
        other.tell(new EventInput.LinkDown(one.id));
    }

    /** Lets that much time pass, and then ticks every node once. */
    void pass(long millis) {
        elapsedMillis += millis;
        nodes.values().forEach(node -> node.tell(new EventInput.Tick(0)));
    }

    private void settle() {
        while (!pending.isEmpty()) {
            pending.remove().run();
        }
    }
}
