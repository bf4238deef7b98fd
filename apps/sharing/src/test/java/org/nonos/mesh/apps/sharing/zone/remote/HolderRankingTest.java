package org.nonos.mesh.apps.sharing.zone.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.wire.Bytes32;

class HolderRankingTest {
    private static final Destination MIRROR = new Destination.Mirror(new IdentityKey(new byte[32]).nodeId());
    private static final Destination OWNER = new Destination.Owner(ServiceAddress.of(Bytes32.ZERO));

    private static List<Destination> legsTo(Destination... holders) {
        HolderRanking ranking = new HolderRanking(List.of(holders));
        List<Destination> legs = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            ranking.choose(0).ifPresent(it -> {
                it.legs.set(it.legs.nextClearBit(0));
                legs.add(it.destination);
            });
        }
        return legs;
    }

    @Test
    void anOwnerIsSparedUnlessItComesFirst() {
        assertThat(legsTo(MIRROR, OWNER)).containsExactly(MIRROR, MIRROR, MIRROR, OWNER, OWNER, OWNER);
        assertThat(legsTo(OWNER, MIRROR)).containsExactly(OWNER, MIRROR, OWNER, MIRROR, OWNER, MIRROR);
    }

    @Test
    void legsThatFailTogetherCountOnceAndAChunkResetsTheCount() {
        HolderRanking ranking = new HolderRanking(List.of(MIRROR));
        HolderRanking.Candidate mirror = ranking.choose(0).orElseThrow();
        ranking.failed(mirror, 0);
        ranking.failed(mirror, 999);
        assertThat(ranking.nextRetryMillis(999)).isEqualTo(1_000);
        mirror.delivered();
        ranking.failed(mirror, 5_000);
        assertThat(ranking.nextRetryMillis(5_000)).isEqualTo(6_000);
    }
}
