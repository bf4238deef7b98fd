package org.nonos.mesh.apps.hosting.service.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.nonos.mesh.kit.FakeGateway.answer;

import io.grpc.stub.StreamObserver;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.nonos.mesh.capsule.CapsuleKind;
import org.nonos.mesh.capsule.Engine;
import org.nonos.mesh.capsule.Invocation;
import org.nonos.mesh.capsule.RunFiles;
import org.nonos.mesh.capsule.SandboxFrame;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.capsule.sandbox.RunnerPipe;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.proof.ProofPolicy;
import org.nonos.mesh.gateway.service.proof.ProofProperties;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.local.LocalServer;
import org.nonos.mesh.kit.local.LocalService;
import org.nonos.mesh.kit.local.LocalTransport;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.state.CapsuleRequest;
import org.nonos.mesh.local.state.CapsuleView;
import org.nonos.mesh.local.state.ContentPart;
import org.nonos.mesh.local.state.ContentRequest;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/** A real pool, with a state layer that holds every capsule, and runners that answer as the test says. */
abstract class WithFakeRunners {
    static final Duration TIMEOUT = Duration.ofMinutes(1);
    static final Invocation PLAIN = Invocation.of(List.of());

    final Findings findings = new Findings();
    final AtomicInteger started = new AtomicInteger();
    volatile boolean runnersStart = true;
    volatile SandboxMessage opened = new SandboxMessage.Opened(CapsuleKind.PROGRAM, false, false, 1, true);

    /** Empty for a run that never ends. */
    volatile Optional<SandboxMessage> result = Optional.of(ended(1, 10, Bytes32.ZERO));

    private final LocalTransport transport = LocalTransport.InProcess.create();
    private final LocalChannels channels = new LocalChannels(transport);
    private final LocalServer server =
            new LocalServer(transport, List.of(new LocalService(Layer.STATE, new EmptyCapsules())));
    final SandboxPool pool = newPool(false, List.of());

    SandboxPool newPool(boolean inContainer, List<String> requiredProofs) {
        return new SandboxPool(
                new CapsuleClient(new LayerCalls(channels, _ -> false)),
                this::startRunner,
                inContainer,
                findings,
                new ProofPolicy(new ProofProperties(requiredProofs, null)));
    }

    private static final class EmptyCapsules extends StateGrpc.StateImplBase {
        @Override
        public void capsule(CapsuleRequest request, StreamObserver<CapsuleView> caller) {
            answer(caller, CapsuleView.newBuilder().setHeld(true).build());
        }

        @Override
        public void lease(CapsuleRequest request, StreamObserver<Empty> caller) {
            caller.onNext(Empty.getDefaultInstance());
        }

        @Override
        public void content(ContentRequest request, StreamObserver<ContentPart> caller) {
            caller.onCompleted();
        }
    }

    @BeforeEach
    void serve() {
        server.start();
    }

    @AfterEach
    void close() {
        pool.close();
        channels.close();
        server.stop();
    }

    static Bytes32 capsule(int number) {
        return Hashes.sha256(new byte[] {(byte) number});
    }

    static SandboxMessage.Ended ended(int outputBytes, long steps, Bytes32 memory) {
        return new SandboxMessage.Ended(
                "", 0, steps, new byte[outputBytes], new byte[0], memory, Engine.INTERPRETER, RunFiles.NONE);
    }

    static void assertRefused(String code, Runnable call) {
        assertThatThrownBy(call::run)
                .isInstanceOfSatisfying(
                        CallFailure.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    private RunnerPipe startRunner() throws IOException {
        if (!runnersStart) {
            throw new IOException("no process");
        }
        started.incrementAndGet();
        Pipe questions = Pipe.open();
        Pipe answers = Pipe.open();
        Thread.startVirtualThread(() -> runRunner(questions, answers));
        return new RunnerPipe(
                Channels.newInputStream(answers.source()),
                Channels.newOutputStream(questions.sink()),
                questions.sink());
    }

    private void runRunner(Pipe questions, Pipe answers) {
        try (DataInputStream in = new DataInputStream(Channels.newInputStream(questions.source()));
                DataOutputStream out = new DataOutputStream(Channels.newOutputStream(answers.sink()))) {
            in.skipNBytes(in.readInt());
            new SandboxFrame(0, opened).write(out);
            while (true) {
                SandboxFrame question = SandboxFrame.read(in);
                Optional<SandboxMessage> reply = result;
                if (reply.isPresent()) {
                    new SandboxFrame(question.number(), reply.get()).write(out);
                }
            }
        } catch (IOException e) {
            // The pool has killed this runner.
        }
    }
}
