package org.nonos.mesh.tests.stores;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.nonos.mesh.kit.loop.AgeingCore;
import org.nonos.mesh.onion.handshake.CircuitHandshake;
import org.nonos.mesh.onion.handshake.HopRenewal;
import org.nonos.mesh.onion.handshake.OnionKeys;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.RadiusRule;
import org.nonos.mesh.protocol.topology.RollLine;
import org.nonos.mesh.routing.RoutingCore;
import org.nonos.mesh.routing.RoutingEffect;
import org.nonos.mesh.routing.RoutingInput;
import org.nonos.mesh.routing.RoutingLimits;
import org.nonos.mesh.routing.path.GuardPolicy;
import org.nonos.mesh.routing.path.Guards;
import org.nonos.mesh.routing.path.PathPolicy;
import org.nonos.mesh.routing.topology.FirstSeen;
import org.nonos.mesh.routing.topology.Roll;
import org.nonos.mesh.simulation.sample.SampleRecords;

/** Links with relays, and draws guards among them. The layer acknowledges nothing, so its facts are the rows that it has committed. */
final class RoutingUser extends CoreUser<RoutingInput, RoutingEffect> {
    private static final List<String> TABLES = List.of(Guards.TABLE, FirstSeen.TABLE, Roll.TABLE);
    private static final byte[] ONION_KEY =
            OnionKeys.of(Device.key(1).nodeId(), new byte[32]).publicKey();

    private int relays;

    RoutingUser(Device device) {
        super(device);
    }

    @Override
    String file() {
        return "routing.db";
    }

    @Override
    void begin() {
        RoutingCore routing = new RoutingCore(
                Device.key(0).nodeId(),
                Device.REALM,
                Device.CYCLES,
                RoutingLimits.DEFAULT,
                PathPolicy.DEFAULT,
                GuardPolicy.DEFAULT,
                RadiusRule.ALWAYS_ZERO,
                rows(RoutingCore.TABLES),
                store,
                new CircuitHandshake(device.random::nextBytes),
                HopRenewal.SECRET_BYTES,
                device.random);
        core = new AgeingCore<>(store, device.check(), _ -> routing, RoutingEffect.Persist::new);
        tick();
    }

    @Override
    void tick() {
        tell(new RoutingInput.Tick());
    }

    @Override
    void work() {
        IdentityKey relay = Device.key(++relays);
        String address = (11 + relays / 200) + "." + relays % 200 + ".0.1:40512";
        tell(new RoutingInput.RecordSeen(relay.nodeId(), ONION_KEY, List.of(address)));
        tell(new RoutingInput.LinkUp(relay.nodeId(), address));
        RollLine.Claim claim = SampleRecords.rollClaim(
                        Endpoint.parse(address).asOptional().orElseThrow())
                .issuedMinute(device.trueMillis() / 60_000)
                .holdsMinutes(2_880)
                .onionKeys(RollLine.hashOf(ONION_KEY))
                .build();
        tell(new RoutingInput.RollLineIn(RollLine.signed(relay, claim).encode()));
        tick();
    }

    @Override
    void carryOut(RoutingEffect effect) {
        if (effect instanceof RoutingEffect.Persist it) {
            it.writes().stream()
                    .filter(row -> row.value() != null && TABLES.contains(row.table()))
                    .forEach(row -> acknowledge(nameOf(row), ""));
        }
    }

    private static String nameOf(Write row) {
        return row.table() + " " + NodeId.of(row.key());
    }

    @Override
    Map<String, String> facts() {
        Map<String, String> found = new TreeMap<>();
        rows(TABLES).forEach(row -> found.put(nameOf(row), ""));
        return found;
    }
}
