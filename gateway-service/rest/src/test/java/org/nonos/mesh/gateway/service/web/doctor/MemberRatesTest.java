package org.nonos.mesh.gateway.service.web.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

class MemberRatesTest {
    @Test
    void theNextMemberIsAskedWhileASlowOneStillSends() {
        NodeId slow = new NodeId(Bytes32.ZERO);
        NodeId fast = new NodeId(Hashes.domain("test", new byte[0]));
        CompletableFuture<Integer> slowRate = new CompletableFuture<Integer>().orTimeout(1, TimeUnit.MINUTES);

        Map<NodeId, Integer> rates = MemberRates.inTurns(List.of(slow, fast), member -> {
            if (member.equals(slow)) {
                return slowRate;
            }
            slowRate.complete(50_000);
            return CompletableFuture.completedFuture(4_000_000);
        });

        assertThat(rates).isEqualTo(Map.of(slow, 50_000, fast, 4_000_000));
    }
}
