package org.nonos.mesh.gateway.service.beacon;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class NamedTargetsTest {
    private final List<InetSocketAddress> addresses = new ArrayList<>();
    private final List<Runnable> lookups = new ArrayList<>();
    private final List<String> sent = new ArrayList<>();
    private long nowMillis;
    private final NamedTargets targets = new NamedTargets(
            _ -> addresses,
            (to, payload) -> sent.add(payload[0] + " to " + to.getHostString()),
            lookups::add,
            () -> nowMillis);

    private void finishLookups() {
        lookups.forEach(Runnable::run);
        lookups.clear();
    }

    @Test
    void aNameIsReportedUntilItResolvesAndThenEachAddressGetsTheNewestBeacon() {
        targets.send("peers:1", new byte[] {1});
        finishLookups();
        assertThat(targets.unresolved()).containsExactly("peers:1");

        addresses.addAll(List.of(new InetSocketAddress("127.0.0.2", 1), new InetSocketAddress("127.0.0.3", 1)));
        targets.send("peers:1", new byte[] {2});
        targets.send("peers:1", new byte[] {3});
        finishLookups();

        assertThat(targets.unresolved()).isEmpty();
        assertThat(sent).containsExactly("3 to 127.0.0.2", "3 to 127.0.0.3");
    }

    @Test
    void lookupsAndFailuresAreBoundedAndFailuresExpire() {
        for (int port = 0; port <= NamedTargets.MAX_NAMES; port++) {
            targets.send("peers:" + port, new byte[1]);
        }
        assertThat(lookups).hasSize(NamedTargets.MAX_NAMES);
        finishLookups();
        targets.send("another:1", new byte[1]);
        finishLookups();
        assertThat(targets.unresolved()).hasSize(NamedTargets.MAX_NAMES);

        nowMillis += NamedTargets.FAILURE_EXPIRY_MILLIS + 1;

        assertThat(targets.unresolved()).isEmpty();
    }
}
