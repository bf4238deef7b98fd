package org.nonos.mesh.state.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.kit.FakeGateway;
import org.nonos.mesh.kit.boot.MeshProperties;
import org.nonos.mesh.kit.gateway.RemoteSigner;
import org.nonos.mesh.kit.groth16.MemberProofs;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.local.LocalServer;
import org.nonos.mesh.kit.local.LocalService;
import org.nonos.mesh.kit.local.LocalTransport;
import org.nonos.mesh.proof.triptych.RingTable;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.state.service.runtime.StateRuntime;
import org.nonos.mesh.state.service.storage.StateStorage;

@Tag("slow")
class StateStartTest {

    @Test
    void theStatusSaysThatTheLayerIsStartingUntilItAnswersCalls(@TempDir Path folder) {
        LocalTransport transport = LocalTransport.InProcess.create();
        MeshProperties mesh = new MeshProperties(folder, "starting", 60, null);
        FakeGateway gateway = new FakeGateway(new FakeGateway.Network(), new IdentityKey(new byte[32]));
        LocalServer server = new LocalServer(transport, List.of(new LocalService(Layer.GATEWAY, gateway)));
        server.start();
        try (LocalChannels channels = new LocalChannels(transport);
                StateRuntime runtime = new StateRuntime(
                        mesh,
                        Settings.quick(),
                        channels,
                        new RemoteSigner(channels),
                        StateStorage.open(mesh.folder(Layer.STATE)),
                        new RingTable(),
                        MemberProofs.off(),
                        new SimpleMeterRegistry())) {
            assertThat(runtime.status().getStarting()).contains("waiting for this node's gateway");

            runtime.gateway().start();
            try {
                await().atMost(Duration.ofMinutes(1))
                        .until(() -> runtime.status().getStarting().isEmpty());

                assertThat(runtime.self()).isEqualTo(new IdentityKey(new byte[32]).nodeId());
                assertThat(runtime.status().getFindingsList())
                        .noneMatch(it -> it.getCode().matches("STATE-(STARTING|NO-GATEWAY)"));
            } finally {
                runtime.gateway().stop();
            }
        } finally {
            server.stop();
        }
    }
}
