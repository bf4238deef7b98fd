package org.nonos.mesh.tests.stores;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.simulation.sample.SampleRecords;
import org.nonos.mesh.state.FakeReceipts;
import org.nonos.mesh.state.StateCore;
import org.nonos.mesh.state.api.Limits;
import org.nonos.mesh.state.api.RecordPage;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.RootsInfo;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.Timing;
import org.nonos.mesh.state.receipt.ReceiptFacts;
import org.nonos.mesh.state.service.storage.StateStorage;

/** Learns of a peer's capsules and receipts, and denies hashes. */
final class StateUser extends CoreUser<StateInput, StateEffect> {
    private static final IdentityKey PUBLISHER = Device.key(2);

    private final List<Bytes32> receipts = new ArrayList<>();
    private StateStorage storage;

    StateUser(Device device) {
        super(device);
    }

    @Override
    String file() {
        return "state.db";
    }

    @Override
    void open(Path folder) {
        storage = StateStorage.open(folder);
        store = storage.records();
    }

    @Override
    void close() {
        storage.close();
    }

    @Override
    void begin() {
        storage.repair(() -> {});
        StateCore state = new StateCore(
                Device.key(1).nodeId(),
                Limits.defaults(),
                Timing.defaults(),
                Device.CYCLES,
                new FakeReceipts(),
                store,
                device.random,
                device.clocks().wallMillis());
        state.checkClockWith(device.check()::confirms);
        storage.restore(state, () -> {});
        core = state;
        tick();
    }

    @Override
    void tick() {
        tell(new StateInput.Tick());
    }

    @Override
    void work() {
        Bytes32 hash = device.randomId();
        this.<Reply<Integer>>ask(ask -> new StateInput.Deny(Set.of(hash), true, Set.of(), ask));
        acknowledge(DECISION + " " + hash.hex(), "");
        for (int count = device.isOnTime() ? device.random.nextInt(6) : 0; count > 0; count--) {
            hearOfCapsule();
        }
    }

    private void hearOfCapsule() {
        long cycle = Device.CYCLES.cycleAt(device.trueMillis());
        String name = device.randomId().hex();
        Manifest manifest = Manifest.sign(
                SampleRecords.capsule(PUBLISHER.nodeId())
                        .publishedCycle(cycle)
                        .name(name)
                        .build(),
                PUBLISHER);
        hear(GossipKind.MANIFEST, manifest.encode());
        acknowledge("capsule " + manifest.capsuleId().hex(), name);
        ReceiptFacts receipt = FakeReceipts.published(PUBLISHER.nodeId(), manifest.capsuleId(), cycle, cycle + 1_440);
        hear(GossipKind.RECEIPT, receipt.encoded());
        receipts.add(receipt.id());
        acknowledge("receipt " + receipt.id().hex(), "");
    }

    private void hear(GossipKind kind, byte[] payload) {
        tell(new StateInput.Gossiped(kind, payload, Optional.of(PUBLISHER.nodeId()), true));
    }

    @Override
    void carryOut(StateEffect effect) {
        if (effect instanceof StateEffect.Verify it) {
            tell(it.work().get());
        }
    }

    private List<Manifest> manifests() {
        return this.<RecordPage<Manifest>>ask(ask -> new StateInput.AskManifestsNamed("", Optional.empty(), 1_000, ask))
                .items();
    }

    @Override
    Map<String, String> facts() {
        Map<String, String> found = new TreeMap<>();
        this.<List<Bytes32>>ask(StateInput.AskDenied::new).forEach(hash -> found.put(DECISION + " " + hash.hex(), ""));
        manifests()
                .forEach(it -> found.put(
                        "capsule " + it.capsuleId().hex(), it.description().name()));
        for (Bytes32 id : receipts) {
            if (this.<Reply<ReceiptFacts>>ask(ask -> new StateInput.AskReceipt(id, ask)) instanceof Reply.Given<?>) {
                found.put("receipt " + id.hex(), "");
            }
        }
        return found;
    }

    @Override
    void check(boolean damaged) {
        assertThat(this.<RootsInfo>ask(StateInput.AskRoots::new).manifests())
                .as("the manifests under the root")
                .isEqualTo(manifests().size());
    }
}
