package org.nonos.mesh.tests.stores;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.nonos.mesh.discovery.BeaconTiming;
import org.nonos.mesh.discovery.DiscoveryCore;
import org.nonos.mesh.discovery.DiscoveryEffect;
import org.nonos.mesh.discovery.DiscoveryInput;
import org.nonos.mesh.discovery.DiscoveryLimits;
import org.nonos.mesh.discovery.DiscoveryMemory;
import org.nonos.mesh.discovery.DiscoverySettings;
import org.nonos.mesh.discovery.ExchangeMessage;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.discovery.Capability;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.discovery.Stamp;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.simulation.sample.SampleRecords;

/** Dials peers, which the layer must remember for its next run. */
final class DiscoveryUser extends CoreUser<DiscoveryInput, DiscoveryEffect> {
    private static final DiscoverySettings SETTINGS = new DiscoverySettings(
            Device.REALM,
            Capability.bits(Capability.all()),
            10,
            10,
            List.of(),
            false,
            List.of(),
            8,
            BeaconTiming.DEFAULTS,
            DiscoveryLimits.DEFAULTS);

    /** A larger mesh remembers only the links that last. */
    private static final int PEERS = 20;

    private long wakeId;
    private int peers;

    DiscoveryUser(Device device) {
        super(device);
    }

    @Override
    String file() {
        return "discovery.db";
    }

    @Override
    void begin() {
        DiscoveryMemory memory = DiscoveryMemory.read(
                        store.get(DiscoveryMemory.SELF_TABLE, DiscoveryMemory.sequenceKey()),
                        values(DiscoveryMemory.PEERS_TABLE),
                        values(DiscoveryMemory.DIALLABLE_TABLE))
                .asOptional()
                .orElseThrow();
        core = new DiscoveryCore(SETTINGS, device.random, memory);
        tell(new DiscoveryInput.Attached(Device.key(0).nodeId(), List.of()));
    }

    private List<byte[]> values(String table) {
        return rows(List.of(table)).stream().map(Write::value).toList();
    }

    @Override
    void carryOut(DiscoveryEffect effect) {
        if (effect instanceof DiscoveryEffect.Wake it) {
            wakeId = it.wakeId();
        }
    }

    @Override
    void tick() {
        tell(new DiscoveryInput.Tick(wakeId));
    }

    @Override
    void work() {
        IdentityKey key = Device.key(1 + ++peers % PEERS);
        NodeId peer = key.nodeId();
        String address = "11." + peers % PEERS + ".0.1:40512";
        tell(new DiscoveryInput.LinkUp(peer, address, false, List.of(address)));
        if (device.isOnTime()) {
            NodeFacts facts = SampleRecords.nodeFacts(peer)
                    .realmTag(NodeFacts.tagOf(Device.REALM))
                    .build();
            byte[] record = NodeRecord.sign(facts, new Stamp(peers, device.trueMillis(), 7_200), null, key)
                    .encode();
            ExchangeMessage records = new ExchangeMessage.Records(List.of(new ExchangeMessage.Item(record, List.of())));
            tell(new DiscoveryInput.FrameIn(peer, ExchangeMessage.RECORDS, records.encode()));
            acknowledge("peer " + peer, "");
        }
    }

    @Override
    Map<String, String> facts() {
        Map<String, String> found = new TreeMap<>();
        rows(List.of(DiscoveryMemory.PEERS_TABLE)).forEach(row -> found.put("peer " + NodeId.of(row.key()), ""));
        return found;
    }
}
