package org.nonos.mesh.apps.sharing.service.zone;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.util.Set;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.owner.CapsuleCopies;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.state.CapsuleRequest;
import org.nonos.mesh.local.state.CapsuleView;
import org.nonos.mesh.local.state.ClaimRequest;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import reactor.core.Exceptions;
import reactor.core.publisher.Mono;

/** Asks the state layer about this node's capsules, for the labels of owned zones. */
public record StateCopies(LayerCalls layers, NodeId self) implements CapsuleCopies {
    @Override
    public Set<String> owners() {
        return Set.copyOf(await(layers.state(StateGrpc.StateStub::owners, Empty.getDefaultInstance(), LayerCalls.QUICK))
                .getOwnersList());
    }

    @Override
    public void claim(String owner, Set<Bytes32> needed) {
        ClaimRequest request = ClaimRequest.newBuilder()
                .setOwner(owner)
                .addAllNeeded(needed.stream().map(StateCopies::bytes).toList())
                .build();
        await(layers.state(StateGrpc.StateStub::claim, request, LayerCalls.PATIENT));
    }

    /** The request has no {@code look_up}, so the state layer answers from its own records. */
    @Override
    public Offer offerOf(Bytes32 capsule) {
        CapsuleRequest request =
                CapsuleRequest.newBuilder().setCapsuleId(bytes(capsule)).build();
        return await(layers.state(StateGrpc.StateStub::capsule, request, LayerCalls.QUICK)
                .map(this::offerIn)
                .onErrorReturn(it -> Status.fromThrowable(it).getCode() == Status.Code.NOT_FOUND, Offer.NONE));
    }

    private Offer offerIn(CapsuleView view) {
        ByteString own = bytes(self.key());
        if (view.getHoldersCount() > 0) {
            return view.getHoldersList().contains(own) ? Offer.OWN : Offer.FOREIGN;
        }
        return view.getPublisher().equals(own) ? Offer.NONE : Offer.ONLY_PUBLISHER;
    }

    public static ByteString bytes(Bytes32 value) {
        return ByteString.copyFrom(value.toArray());
    }

    public static <T> T await(Mono<T> call) {
        try {
            return call.blockOptional().orElseThrow();
        } catch (RuntimeException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw ZoneFailure.interrupted();
            }
            throw new ZoneFailure(
                    ZoneFailure.Reason.UNREACHABLE,
                    CallFailure.of(Exceptions.unwrap(e)).detail());
        }
    }
}
