package org.nonos.mesh.state.service.runtime;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.nonos.mesh.kit.health.Refusals;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.local.discovery.DiscoveryGrpc;
import org.nonos.mesh.local.discovery.SelfFacts;
import org.nonos.mesh.local.gateway.CloseCycleRequest;
import org.nonos.mesh.local.gateway.GatewayGrpc;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.service.receipt.ReceiptService;

/**
 * Tells discovery and the gateway of this node's proof key and the last closed cycle's anchor: at once when there is a new
 * one, and again and again, for discovery may start later.
 */
final class CycleAdvertiser {

    private static final long DEADLINE_MILLIS = 5_000;
    private static final long RETRY_MILLIS = 2_000;
    private static final long REPEAT_MILLIS = 60_000;

    private final LocalChannels channels;
    private final ReceiptService receipts;
    private final Refusals refusals;
    private final LongSupplier roomBytes;
    private final ScheduledExecutorService timer;
    private volatile Closed last = new Closed(0, Bytes32.ZERO);

    private record Closed(long cycle, Bytes32 anchor) {}

    CycleAdvertiser(
            LocalChannels channels,
            ReceiptService receipts,
            Refusals refusals,
            LongSupplier roomBytes,
            ScheduledExecutorService timer) {
        this.roomBytes = roomBytes;
        this.channels = channels;
        this.receipts = receipts;
        this.refusals = refusals;
        this.timer = timer;
    }

    /** From here on. */
    void start(long cycle, Bytes32 anchor) {
        last = new Closed(cycle, anchor);
        timer.execute(this::repeat);
    }

    void closed(long cycle, Bytes32 anchor) {
        last = new Closed(cycle, anchor);
        timer.execute(() -> tell(arrived -> {}));
    }

    private void repeat() {
        tell(arrived -> timer.schedule(this::repeat, arrived ? REPEAT_MILLIS : RETRY_MILLIS, TimeUnit.MILLISECONDS));
    }

    private void tell(Consumer<Boolean> arrived) {
        try {
            receipts.commitment()
                    .ifPresentOrElse(commitment -> tell(last, commitment, arrived), () -> arrived.accept(false));
        } catch (Signer.SigningUnavailableException | StatusRuntimeException e) {
            arrived.accept(false);
        }
    }

    /** Whether it arrived at discovery. */
    private void tell(Closed closed, ReceiptService.Commitment commitment, Consumer<Boolean> arrived) {
        ByteString anchor = ByteString.copyFrom(closed.anchor().toArray());
        GatewayGrpc.newStub(channels.to(Layer.GATEWAY))
                .withDeadlineAfter(DEADLINE_MILLIS, TimeUnit.MILLISECONDS)
                .closeCycle(
                        CloseCycleRequest.newBuilder()
                                .setCycle(closed.cycle())
                                .setAnchor(anchor)
                                .build(),
                        new Outcome(told -> {
                            if (!told) {
                                refusals.count("gateway-unavailable");
                            }
                        }));
        SelfFacts facts = SelfFacts.newBuilder()
                .setRoomBytes(Math.max(0, roomBytes.getAsLong()))
                .setCycle(closed.cycle())
                .setAnchor(anchor)
                .setProofCommitment(ByteString.copyFrom(commitment.point()))
                .setProofLeaf(ByteString.copyFrom(commitment.leaf()))
                .setProofBinding(ByteString.copyFrom(commitment.binding()))
                .build();
        DiscoveryGrpc.newStub(channels.to(Layer.DISCOVERY))
                .withDeadlineAfter(DEADLINE_MILLIS, TimeUnit.MILLISECONDS)
                .advertise(facts, new Outcome(arrived));
    }

    /** @param arrived hears once whether the call was taken */
    private record Outcome(Consumer<Boolean> arrived) implements StreamObserver<Empty> {
        @Override
        public void onNext(Empty value) {
            arrived.accept(true);
        }

        @Override
        public void onError(Throwable error) {
            arrived.accept(false);
        }

        @Override
        public void onCompleted() {
            // One answer was all.
        }
    }
}
