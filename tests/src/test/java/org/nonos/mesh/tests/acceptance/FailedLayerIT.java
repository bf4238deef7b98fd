package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.kit.gateway.GatewayAttachment;
import org.nonos.mesh.kit.gateway.GatewayListener;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.local.discovery.DiscoveryGrpc;
import org.nonos.mesh.local.discovery.NodeRecordView;
import org.nonos.mesh.local.discovery.RecordsRequest;
import org.nonos.mesh.protocol.discovery.Capability;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Layer;

/** A node whose layer has failed offers nothing that needs that layer. */
class FailedLayerIT {

    @Test
    void aNodeWithoutRoutingIsNoRelayUntilRoutingIsBack() throws Exception {
        try (TestMesh mesh = TestMesh.of(5).start()) {
            mesh.awaitLinked();
            InProcessNode broken = (InProcessNode) mesh.node(5);
            TestNode reader = mesh.node(2);
            String address = TestMesh.address(broken);
            await().atMost(TestMesh.LIMIT)
                    .until(() -> mesh.nodes().stream().allMatch(it -> it == broken || relays(it, broken)));

            broken.bean("routingGatewayAttachment", GatewayAttachment.class).stop();
            for (AutoCloseable bean : broken.beans(AutoCloseable.class)) {
                if (bean.getClass().getSimpleName().equals("RoutingRuntime")) {
                    bean.close();
                }
            }
            await().atMost(TestMesh.LIMIT)
                    .until(() -> mesh.nodes().stream().noneMatch(it -> it != broken && relays(it, broken)));
            String id = TestMesh.publishCapsule(mesh.node(1), new byte[200_000], "around")
                    .capsule()
                    .capsuleId();
            await().atMost(TestMesh.LIMIT)
                    .until(() -> TestMesh.capsuleIds(reader).contains(id));
            TransferJson fetch = TestMesh.fetch(reader, id);
            assertThat(fetch.legs()).isNotEmpty().noneMatch(leg -> leg.path().contains(address));

            GatewayAttachment routing =
                    new GatewayAttachment(Layer.ROUTING, channelsOf(broken), new GatewayListener() {});
            routing.start();
            try {
                await().atMost(TestMesh.LIMIT).until(() -> relays(reader, broken));
            } finally {
                routing.stop();
            }
        }
    }

    /** Returns whether the record that one node has of the other offers to relay. */
    private static boolean relays(TestNode observer, TestNode subject) {
        NodeId id = NodeId.parse(TestMesh.address(subject)).asOptional().orElseThrow();
        List<NodeRecordView> views = new ArrayList<>();
        DiscoveryGrpc.newBlockingStub(channelsOf(observer).to(Layer.DISCOVERY))
                .records(RecordsRequest.newBuilder()
                        .addNodeIds(ByteString.copyFrom(id.toArray()))
                        .build())
                .forEachRemaining(page -> views.addAll(page.getRecordsList()));
        return views.stream()
                .flatMap(view -> NodeRecord.peek(view.getSignedRecord().toByteArray()).asOptional().stream())
                .map(record -> record.claim().facts())
                .anyMatch(facts -> facts.nodeId().equals(id) && Capability.RELAY.in(facts.capabilities()));
    }

    private static LocalChannels channelsOf(TestNode node) {
        return ((InProcessNode) node).beans(LocalChannels.class).getFirst();
    }
}
