package org.nonos.mesh.apps.hosting.service.runtime;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.DeniedCapsule;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.SmallCapsules;
import org.nonos.mesh.kit.local.ListParts;
import org.nonos.mesh.kit.store.DiskRoom;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.state.CapsuleRequest;
import org.nonos.mesh.local.state.CapsuleView;
import org.nonos.mesh.local.state.ClaimRequest;
import org.nonos.mesh.local.state.ContentPart;
import org.nonos.mesh.local.state.ContentRequest;
import org.nonos.mesh.local.state.FetchRequest;
import org.nonos.mesh.local.state.PinRequest;
import org.nonos.mesh.local.state.PublishHeader;
import org.nonos.mesh.local.state.PublishedCapsule;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.local.state.TransferRequest;
import org.nonos.mesh.local.state.TransferView;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.wire.Bytes32;
import reactor.core.publisher.Mono;

/** The state layer, as the runtime needs it. Calls block, and fail with a gRPC status or a {@link CallFailure}. */
public final class CapsuleClient {
    private static final Duration MIN_LOOK = Duration.ofMillis(10);
    private static final Duration LOOK = Duration.ofMillis(100);
    private static final Duration MAX_STALL = Duration.ofMinutes(5);

    private final LayerCalls layers;

    CapsuleClient(LayerCalls layers) {
        this.layers = layers;
    }

    public StateGrpc.StateBlockingStub state() {
        return StateGrpc.newBlockingStub(layers.channel(Layer.STATE)).withDeadlineAfter(LayerCalls.LONG);
    }

    static ByteString bytes(Bytes32 id) {
        return ByteString.copyFrom(id.toArray());
    }

    static Bytes32 id(ByteString bytes) {
        return Bytes32.of(bytes.toByteArray());
    }

    public static CapsuleRequest about(Bytes32 id) {
        return CapsuleRequest.newBuilder().setCapsuleId(bytes(id)).build();
    }

    /**
     * Fetches it if need be, which verifies its receipts and hashes. The copy is unlisted: any web page can have a browser ask for a
     * capsule, and an offer of it would name the visitor's node.
     */
    CapsuleView hold(Bytes32 id, long mostBytes) {
        Optional<CapsuleView> known = find(id);
        known.ifPresent(it -> refuseLonger(it.getLength(), mostBytes));
        if (known.isPresent() && known.get().getHeld()) {
            return known.get();
        }
        TransferView fetch = state().fetch(FetchRequest.newBuilder()
                .setCapsuleId(bytes(id))
                .setUnlisted(true)
                .build());
        if (fetch.getTotalBytes() > mostBytes) {
            state().cancelFetch(about(id));
        }
        refuseLonger(fetch.getTotalBytes(), mostBytes);
        awaitFetch(fetch, () -> true);
        return state().capsule(about(id));
    }

    /**
     * Waits until the fetch is done. The fetch itself goes on if the wait is given up, because another client may need it.
     *
     * @param wanted ends the wait when it turns false
     * @throws CallFailure with {@code resource-exhausted} if there is no room, with {@code traffic-postponed} if a follow's fetch would
     *     exceed the traffic limit, and otherwise with {@code capsule-not-held}, also after five minutes without progress
     */
    public void awaitFetch(TransferView started, BooleanSupplier wanted) {
        TransferView transfer = started;
        long beganAtNanos = System.nanoTime();
        long progressAtNanos = beganAtNanos;
        while (transfer.getState().equals("running")) {
            if (!wanted.getAsBoolean() || Thread.currentThread().isInterrupted()) {
                throw CallFailure.conflict(ErrorCodes.CAPSULE_NOT_HELD, "The capsule is no longer wanted.");
            }
            if (System.nanoTime() - progressAtNanos >= MAX_STALL.toNanos()) {
                throw stalled(transfer);
            }
            // A patch arrives within milliseconds, so the pauses begin short.
            LockSupport.parkNanos(
                    Math.clamp((System.nanoTime() - beganAtNanos) / 20, MIN_LOOK.toNanos(), LOOK.toNanos()));
            TransferView before = transfer;
            transfer = transfer(transfer.getTransferId());
            if (transfer.getDoneBytes() != before.getDoneBytes()
                    || transfer.getCheckedBytes() != before.getCheckedBytes()) {
                progressAtNanos = System.nanoTime();
            }
        }
        if (!transfer.getState().equals("done")) {
            throw failed(transfer);
        }
    }

    private static CallFailure stalled(TransferView transfer) {
        if (transfer.getWaitingFor().equals("path")) {
            return CallFailure.conflict(ErrorCodes.CAPSULE_NOT_HELD, transfer.getAnonymity());
        }
        return transfer.getWaitingFor().equals("room")
                ? noRoom(
                        "There is no room for the capsule while others are read, served or run. Try again later, or raise mesh.state.storage.quota-bytes.")
                : CallFailure.conflict(
                        ErrorCodes.CAPSULE_NOT_HELD,
                        "The fetch has made no progress for five minutes. Check that a holder is online.");
    }

    private static CallFailure failed(TransferView transfer) {
        return switch (transfer.getFailureCause()) {
            case NO_ROOM -> noRoom(transfer.getFailure());
            case POSTPONED_FOR_TRAFFIC -> CallFailure.conflict(ErrorCodes.TRAFFIC_POSTPONED, transfer.getFailure());
            case OTHER_FAILURE, FETCH_CANCELLED, UNRECOGNIZED ->
                CallFailure.conflict(ErrorCodes.CAPSULE_NOT_HELD, transfer.getFailure());
        };
    }

    private static CallFailure noRoom(String sentence) {
        return new CallFailure(CallFailure.Kind.NO_ROOM, ErrorCodes.RESOURCE_EXHAUSTED, sentence);
    }

    /** Claims for an owner that announces nothing; see {@link #claim(String, Set, Set, boolean)}. */
    public void claim(String owner, Set<Bytes32> needed, Set<Bytes32> spare) {
        claim(owner, needed, spare, false);
    }

    /**
     * Durably replaces everything that the owner keeps, and ends the owner if both sets are empty. A copy that loses its last owner
     * is deleted. The capsules need not be held or known.
     *
     * @param owner is {@code follow:NAME}, {@code label:NAME} or {@code file:NAME}; refusals show the name to the operator
     * @param needed are never evicted
     * @param spare are evicted after the cache when something else needs their room
     * @param listed whether the owner fetches publicly, so that its offers end with its claim even if a hidden follow keeps the copy
     */
    public void claim(String owner, Set<Bytes32> needed, Set<Bytes32> spare, boolean listed) {
        state().claim(ClaimRequest.newBuilder()
                .setOwner(owner)
                .addAllNeeded(needed.stream().map(CapsuleClient::bytes).toList())
                .addAllSpare(spare.stream().map(CapsuleClient::bytes).toList())
                .setListed(listed)
                .build());
    }

    /** Returns the follows and labels that have claims. */
    public Set<String> owners() {
        return Set.copyOf(
                ListParts.join(state().owners(Empty.getDefaultInstance())).getOwnersList());
    }

    /** The capsule, held or still to be fetched, is not evicted during the work. */
    public <T> T leased(Bytes32 id, Supplier<T> work) {
        try (Context.CancellableContext lease = Context.current().withCancellation()) {
            lease.run(() -> StateGrpc.newBlockingStub(layers.channel(Layer.STATE))
                    .lease(about(id))
                    .next());
            return work.get();
        }
    }

    /** Why the capsule is refused; empty also while the state layer is away, so that web capsules are served meanwhile. Does not block. */
    Mono<CallFailure> denial(Bytes32 id) {
        return layers.state(
                        StateGrpc.StateStub::capsule,
                        about(id).toBuilder().setRefuseDenied(true).build(),
                        LayerCalls.QUICK)
                .then(Mono.<CallFailure>empty())
                .onErrorResume(failure -> Mono.justOrEmpty(DeniedCapsule.in(failure)));
    }

    /** Asks storers for a manifest that this node lacks. */
    CapsuleView lookUp(Bytes32 id) {
        return state().capsule(about(id).toBuilder().setLookUp(true).build());
    }

    /** Of a held capsule; shorter at its end. */
    public ByteString range(Bytes32 id, long offset, int maxBytes) {
        List<ByteString> parts = new ArrayList<>();
        state().content(ContentRequest.newBuilder()
                        .setCapsuleId(bytes(id))
                        .setOffset(offset)
                        .setMaxBytes(maxBytes)
                        .build())
                .forEachRemaining(part -> parts.add(part.getData()));
        return ByteString.copyFrom(parts);
    }

    public Optional<CapsuleView> find(Bytes32 id) {
        try {
            return Optional.of(state().capsule(about(id)));
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    public TransferView transfer(String id) {
        return state().transfer(TransferRequest.newBuilder().setTransferId(id).build());
    }

    private static void refuseLonger(long length, long most) {
        if (length > most) {
            throw SandboxPool.notRunnable("it has " + DiskRoom.text(length) + ", more than " + DiskRoom.text(most));
        }
    }

    /** Of a held capsule; each chunk is checked against its hash as it is read. */
    void copy(Bytes32 id, OutputStream to) throws IOException {
        try {
            for (Iterator<ContentPart> parts = content(id); parts.hasNext(); ) {
                parts.next().getData().writeTo(to);
            }
        } catch (StatusRuntimeException e) {
            throw new IOException(e.getStatus().getDescription(), e);
        }
    }

    byte[] read(Bytes32 id, int mostBytes) {
        return leased(id, () -> {
            ByteBuffer all = ByteBuffer.allocate((int) hold(id, mostBytes).getLength());
            content(id).forEachRemaining(part -> part.getData().copyTo(all));
            return all.array();
        });
    }

    private Iterator<ContentPart> content(Bytes32 id) {
        return state().content(
                        ContentRequest.newBuilder().setCapsuleId(bytes(id)).build());
    }

    Bytes32 publish(String name, byte[] content) {
        PublishHeader header = PublishHeader.newBuilder()
                .setName(name)
                .setVersion("1")
                .setLength(content.length)
                .build();
        Mono<PublishedCapsule> published = SmallCapsules.publish(layers, header, content);
        return id(published.blockOptional().orElseThrow().getCapsule().getCapsuleId());
    }

    public void pin(Bytes32 id, boolean pinned) {
        state().pin(PinRequest.newBuilder()
                .setCapsuleId(bytes(id))
                .setPinned(pinned)
                .build());
    }
}
