package org.nonos.mesh.state.service.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.kit.local.GossipClient;
import org.nonos.mesh.kit.local.Watch;
import org.nonos.mesh.local.gossip.GossipItem;
import org.nonos.mesh.local.gossip.ItemKind;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.service.StateServiceTest;
import org.nonos.mesh.state.service.TwoNodes;

@Timeout(30)
class StateEffectsTest {

    @TempDir
    Path folder;

    private final BlockingQueue<GossipItem> published = new LinkedBlockingQueue<>();

    @Test
    void whoUsedASlotTwiceIsToldToEveryoneByGossip() throws InterruptedException {
        try (TwoNodes mesh = new TwoNodes(folder)) {
            TwoNodes.Node node = mesh.nodes.getFirst();
            StateServiceTest.await(() -> node.runtime.isUp());
            Watch<GossipItem> everyone = new GossipClient(node.other().channels)
                    .subscribe(java.util.Set.of(GossipKind.SLASHING), (kind, item) -> published.add(item));
            everyone.start();
            StateServiceTest.await(() -> node.other().subscribers.size() == 2);

            node.runtime.engine().carryOut(new StateEffect.DoubleSignalled(new byte[] {1, 2, 3}, Optional.empty()));
            node.runtime.engine().flush();

            GossipItem item = published.poll(20, TimeUnit.SECONDS);
            assertThat(item).isNotNull();
            assertThat(item.getKind()).isEqualTo(ItemKind.SLASHING);
            assertThat(item.getPayload().toByteArray()).containsExactly(1, 2, 3);
            everyone.stop();
        }
    }
}
