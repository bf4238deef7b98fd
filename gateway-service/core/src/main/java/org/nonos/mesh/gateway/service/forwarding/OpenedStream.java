package org.nonos.mesh.gateway.service.forwarding;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.CallStreamObserver;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.forwarding.ForwardingInput;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.local.routing.AcquireRequest;
import org.nonos.mesh.local.routing.AcquireResponse;
import org.nonos.mesh.local.routing.RoutingGrpc;
import org.nonos.mesh.local.shared.StreamData;
import org.nonos.mesh.local.shared.StreamOpen;
import org.nonos.mesh.local.shared.StreamOpened;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.onion.circuit.CircuitOutcome;
import org.nonos.mesh.protocol.layer.Layer;

/**
 * A stream that a layer of this node opens: a circuit is asked of routing, the far service is called over it, and the
 * circuit is given back at the end with a word on how it did.
 */
public final class OpenedStream implements StreamObserver<StreamData>, StreamPipe.Local {

    private static final int MAX_AVOIDED = 64;

    private final ForwardingLoop loop;
    private final LocalChannels channels;
    private final ServerCallStreamObserver<StreamData> caller;
    private final long acquireMillis;
    private volatile @Nullable StreamPipe pipe;
    private volatile boolean cancelled;
    private boolean completed;
    private boolean opening;
    private long handle;

    /** @param acquireMillis how long routing may take for a circuit */
    public OpenedStream(
            ForwardingLoop loop,
            LocalChannels channels,
            ServerCallStreamObserver<StreamData> caller,
            long acquireMillis) {
        this.loop = loop;
        this.channels = channels;
        this.caller = caller;
        this.acquireMillis = acquireMillis;
        caller.disableAutoRequest();
        caller.setOnReadyHandler(() -> {
            StreamPipe open = pipe;
            if (open != null) {
                open.localReady();
            }
        });
        caller.setOnCancelHandler(this::cancelled);
        caller.request(1);
    }

    @Override
    public void onNext(StreamData message) {
        StreamPipe open = pipe;
        if (open != null) {
            open.fromLocal(message.getData(), message.getLast());
        } else if (message.hasOpen()) {
            open(message.getOpen(), message.getData(), message.getLast());
        } else {
            refuse("the first message of a stream must say where it goes");
        }
    }

    private void open(StreamOpen target, ByteString first, boolean last) {
        opening = true;
        boolean service = target.getService().matches("[a-z0-9-]{1,32}");
        if (!service || target.getDestination().size() != 32 || target.getAvoidCount() > MAX_AVOIDED) {
            refuse("a stream needs a destination of 32 bytes, a service of a-z, 0-9 and -, and at most " + MAX_AVOIDED
                    + " nodes to avoid");
            return;
        }
        if (target.getCircuit() != 0) {
            handle = target.getCircuit();
            caller.onNext(StreamData.newBuilder()
                    .setOpened(StreamOpened.getDefaultInstance())
                    .build());
            // A layer that acquires its own circuits also replaces them.
            start(target.getService(), true, first, last);
            return;
        }
        // The caller's own thread brings the messages, and must not wait for routing.
        Thread.startVirtualThread(Context.current().wrap(() -> acquire(target, first, last)));
    }

    private void acquire(StreamOpen target, ByteString first, boolean last) {
        try {
            AcquireResponse circuit = RoutingGrpc.newBlockingStub(channels.to(Layer.ROUTING))
                    .withDeadlineAfter(acquireMillis, TimeUnit.MILLISECONDS)
                    .acquireCircuit(AcquireRequest.newBuilder()
                            .setDestination(target.getDestination())
                            .addAllAvoid(target.getAvoidList())
                            .build());
            handle = circuit.getHandle();
            caller.onNext(StreamData.newBuilder()
                    .setOpened(StreamOpened.newBuilder()
                            .addAllPath(circuit.getPathList())
                            .setAnonymity(circuit.getAnonymity()))
                    .build());
        } catch (StatusRuntimeException e) {
            String why = e.getStatus().getDescription();
            refuse("no circuit to the destination: "
                    + (why == null ? e.getStatus().getCode().name() : why));
            return;
        }
        start(target.getService(), false, first, last);
    }

    private void start(String service, boolean replaceable, ByteString first, boolean last) {
        long stream = loop.newStream();
        StreamPipe made = new StreamPipe(stream, loop, this);
        loop.register(stream, made);
        loop.submit(new ForwardingInput.OpenStream(stream, handle, service, replaceable));
        // The end of the caller's messages must not overtake the first one.
        synchronized (this) {
            pipe = made;
            made.fromLocal(first, last);
            if (completed) {
                made.localDone();
            }
        }
        if (cancelled) {
            made.localFailed(EndReason.FAILED);
        }
    }

    private void refuse(String sentence) {
        caller.onNext(StreamData.newBuilder().setLast(true).setFailure(sentence).build());
        caller.onCompleted();
    }

    @Override
    public void onError(Throwable error) {
        cancelled();
    }

    private void cancelled() {
        cancelled = true;
        StreamPipe open = pipe;
        if (open != null) {
            open.localFailed(EndReason.FAILED);
        }
    }

    @Override
    public void onCompleted() {
        StreamPipe open;
        synchronized (this) {
            completed = true;
            open = pipe;
        }
        if (open != null) {
            open.localDone();
        } else if (!opening) {
            caller.onCompleted();
        }
    }

    @Override
    public CallStreamObserver<StreamData> observer() {
        return caller;
    }

    @Override
    public void requestNext() {
        caller.request(1);
    }

    /** A message without any content tells the layer. */
    @Override
    public void lineSlow() {
        if (!cancelled) {
            caller.onNext(StreamData.getDefaultInstance());
        }
    }

    @Override
    public void heardEnd(String failure) {
        caller.onNext(StreamData.newBuilder().setLast(true).build());
    }

    @Override
    public void over(String failure) {
        if (!cancelled) {
            if (!failure.isEmpty()) {
                caller.onNext(StreamData.newBuilder()
                        .setLast(true)
                        .setFailure(failure)
                        .build());
            }
            caller.onCompleted();
        }
        CircuitReturn.of(
                channels, handle, cancelled || !failure.isEmpty() ? CircuitOutcome.SPENT : CircuitOutcome.WORKED);
    }
}
