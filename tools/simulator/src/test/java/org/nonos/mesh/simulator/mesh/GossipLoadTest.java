package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.layer.GossipKind;

class GossipLoadTest {

    @Test
    @Tag("slow")
    void announcedItemsReachAllAndCostBetweenOneAndTwoCopies() {
        SplittableRandom random = new SplittableRandom(3);
        GossipLoad.Source lines = new GossipLoad.Source(
                GossipKind.ROLL_LINE,
                86_400,
                () -> ByteBuffer.allocate(1_000).putLong(random.nextLong()).array());

        GossipLoad.Figures found = new GossipLoad(0, random).run(List.of(lines), 600_000);

        assertThat(found.deliveredShare()).isEqualTo(1);
        assertThat(found.bytesPerSecond() / found.itemsPerSecond()).isBetween(1_000.0, 2_000.0);
    }
}
