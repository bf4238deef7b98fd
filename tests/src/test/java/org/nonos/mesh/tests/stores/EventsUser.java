package org.nonos.mesh.tests.stores;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.nonos.mesh.gateway.event.EventCore;
import org.nonos.mesh.gateway.event.EventEffect;
import org.nonos.mesh.gateway.event.EventInput;
import org.nonos.mesh.gateway.event.EventLimits;
import org.nonos.mesh.gateway.event.Journal;
import org.nonos.mesh.gateway.event.JournalAccess;
import org.nonos.mesh.gateway.event.JournalReader;
import org.nonos.mesh.gateway.event.SendOutcome;
import org.nonos.mesh.gateway.identity.HybridIdentity;
import org.nonos.mesh.gateway.identity.PinTable;
import org.nonos.mesh.gateway.service.event.EventProperties;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Rows;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.PostQuantumSigner;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.simulation.SimulatedDisk;

/** Sends numbered operator events with idempotency keys, and retries old ones. A peer with a sound disk fetches them now and then. */
final class EventsUser extends CoreUser<EventInput, EventEffect> {
    private static final EventLimits LIMITS = new EventLimits(Duration.ofDays(7).toMillis(), 64 << 20, 64 << 20);
    private static final EventCore.Surroundings CLOSED_MESH =
            new EventCore.Surroundings(() -> true, () -> false, () -> false);
    private static final String MESSAGE = "operator-event";

    private final HybridIdentity own = identity(1);
    private final HybridIdentity other = identity(2);
    private final SimulatedDisk peerDisk = new SimulatedDisk(0);
    private final Journal peerJournal = new Journal(peerDisk, LIMITS, List.of(), _ -> true, peerClocks());
    private final EventCore peer =
            new EventCore(other, device.random, peerJournal, peerDisk, LIMITS, CLOSED_MESH, peerClocks());
    private final Deque<Runnable> pending = new ArrayDeque<>();
    private final List<Integer> retriable = new ArrayList<>();
    private Journal journal;
    private int sent;
    private boolean everDamaged;

    EventsUser(Device device) {
        super(device);
    }

    private static HybridIdentity identity(int number) {
        IdentityKey key = Device.key(number);
        return new HybridIdentity(
                key, new PostQuantumSigner(key, new Random(1)), new PinTable(List.of(), () -> {}), true);
    }

    private Clocks peerClocks() {
        return new Clocks(device.trueMillis(), device.clocks().steadyMicros());
    }

    @Override
    String file() {
        return EventProperties.STORE_FILE;
    }

    @Override
    void begin() {
        pending.clear();
        tellPeer(new EventInput.LinkDown(own.classical().nodeId()));
        journal = new Journal(store, LIMITS, List.of(), device.check()::confirms, device.clocks());
        core = new EventCore(own, device.random, journal, store, LIMITS, CLOSED_MESH, device.clocks());
        tick();
    }

    @Override
    void tick() {
        tell(new EventInput.Tick(damagedAtMillis()));
        settle();
    }

    private long damagedAtMillis() {
        return store.lastDamage().map(Store.Damage::foundAtMillis).orElse(0L);
    }

    @Override
    void work() {
        if (!retriable.isEmpty()) {
            send(retriable.get(device.random.nextInt(retriable.size())));
        }
        for (int count = 1 + device.random.nextInt(3); count > 0; count--) {
            send(++sent);
        }
        settle();
        if (device.random.nextInt(4) == 0) {
            meetPeer();
        }
    }

    private void send(int number) {
        String text = number + " " + "x".repeat(number * 397 % 240);
        OperatorEvent event = OperatorEvent.sign(
                own.classical(), device.clocks().wallMillis(), "orders", new TreeMap<>(Map.of("text", text)));
        tell(new EventInput.Send(event, Optional.of(Hashes.sha256(text.getBytes(UTF_8))), outcome -> {
            if (outcome.kind() == SendOutcome.Kind.STORED) {
                acknowledge(nameOf(text), text);
                retriable.add(number);
            }
            return true;
        }));
    }

    private static String nameOf(String text) {
        return "event %06d".formatted(Integer.parseInt(text.substring(0, text.indexOf(' '))));
    }

    /** A node whose clock is wrong by days gets no link. */
    private void meetPeer() {
        if (device.isOnTime()) {
            tellPeer(new EventInput.LinkUp(own.classical().nodeId()));
            tell(new EventInput.LinkUp(other.classical().nodeId()));
            settle();
            // After an answer without a batch, a node waits two seconds before it asks for more of that topic.
            device.pass(2_000);
            tellPeer(new EventInput.Tick(0));
            tick();
            tellPeer(new EventInput.LinkDown(own.classical().nodeId()));
            tell(new EventInput.LinkDown(other.classical().nodeId()));
        }
    }

    private void settle() {
        while (!pending.isEmpty()) {
            pending.remove().run();
        }
    }

    @Override
    void carryOut(EventEffect effect) {
        switch (effect) {
            case EventEffect.SealSoon _ -> pending.add(() -> tell(new EventInput.Seal()));
            case EventEffect.RepairSoon it -> pending.add(() -> tell(it.input()));
            case EventEffect.SendFrame it ->
                pending.add(() -> tellPeer(new EventInput.FrameIn(
                        own.classical().nodeId(), it.message().encode())));
            default -> {}
        }
    }

    private void tellPeer(EventInput input) {
        peer.step(input, peerClocks(), effect -> {
            if (effect instanceof EventEffect.Persist it) {
                peerDisk.write(it.writes());
            } else if (effect instanceof EventEffect.SendFrame it) {
                pending.add(() -> tell(new EventInput.FrameIn(
                        other.classical().nodeId(), it.message().encode())));
            }
        });
    }

    private static List<JournalReader.Item> read(Journal from, Rows rows) {
        JournalReader reader = new JournalReader(
                from, rows, new JournalReader.Filter(Set.of(MESSAGE), MESSAGE, Set.of()), OptionalLong.of(0));
        List<JournalReader.Item> items = new ArrayList<>();
        long lastId = JournalAccess.lastId(from);
        while (reader.isBehind(lastId)) {
            items.addAll(reader.next(lastId));
        }
        return items;
    }

    private static List<String> texts(List<JournalReader.Item> items) {
        return items.stream()
                .filter(JournalReader.Message.class::isInstance)
                .map(item -> ((JournalReader.Message) item).event().attributes().get("text"))
                .toList();
    }

    @Override
    Map<String, String> facts() {
        Map<String, String> found = new TreeMap<>();
        for (String text : texts(read(journal, store))) {
            assertThat(found.put(nameOf(text), text))
                    .as("an earlier copy of %s", nameOf(text))
                    .isNull();
        }
        return found;
    }

    @Override
    void check(boolean damaged) {
        everDamaged |= damaged;
        if (damaged) {
            retriable.clear();
            assertThat(read(journal, store)).anyMatch(JournalReader.Gap.class::isInstance);
        }
        meetPeer();
        List<String> ofPeer = texts(read(peerJournal, peerDisk)).stream()
                .map(EventsUser::nameOf)
                .toList();
        List<String> here =
                texts(read(journal, store)).stream().map(EventsUser::nameOf).toList();
        assertThat(ofPeer).as("the peer's events").isSorted().doesNotHaveDuplicates();
        assertThat(ofPeer.stream().filter(it -> !here.contains(it)))
                .as("the events that the peer has not supplied again")
                .isEmpty();
        if (!everDamaged) {
            assertThat(here).isEqualTo(ofPeer);
        }
    }
}
