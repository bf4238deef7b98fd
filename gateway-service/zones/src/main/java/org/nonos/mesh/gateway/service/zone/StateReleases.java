package org.nonos.mesh.gateway.service.zone;

import io.grpc.Status;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.capsule.zip.ZipIndex;
import org.nonos.mesh.capsule.zip.ZipLimits;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.zone.owner.LabelledCapsules;
import org.nonos.mesh.gateway.zone.release.ReleaseStore;
import org.nonos.mesh.local.state.CapsuleRequest;
import org.nonos.mesh.local.state.CapsuleView;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.proof.attached.ProvedReceipt;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.text.ShortId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/** Asks the state layer about the capsules that labels have named, and deletes them. */
record StateReleases(LayerCalls layers, NodeId self) implements ReleaseStore {
    private static final ZipLimits COUNTING =
            new ZipLimits(ZipIndex.MAX_MEMBERS, Long.MAX_VALUE, Long.MAX_VALUE, false);

    /** The request has no {@code look_up}, so other nodes do not learn what a private zone names. */
    @Override
    public Optional<Capsule> find(Bytes32 id) {
        return StateCopies.await(layers.state(StateGrpc.StateStub::capsule, about(id), LayerCalls.PATIENT)
                .map(view -> Optional.of(capsule(id, view)))
                .onErrorReturn(has(Status.Code.NOT_FOUND), Optional.empty()));
    }

    private Capsule capsule(Bytes32 id, CapsuleView view) {
        byte[] proof = ProvedReceipt.decode(view.getProof().getReceipt().toByteArray())
                .asOptional()
                .map(it -> it.proof().encode())
                .orElse(new byte[0]);
        boolean own = view.getPublisher().equals(StateCopies.bytes(self.key()));
        return new Capsule(
                id,
                view.getName(),
                view.getVersion(),
                view.getLength(),
                Hashes.sha256(view.getShardRoot().toByteArray(), proof),
                view.getStoredAtMillis(),
                view.getHeld(),
                own && !view.getHeld() && view.getHoldersCount() == 0,
                view.getPinned()
                        || view.getOwnersList().stream().anyMatch(it -> it.startsWith(LabelledCapsules.OWNER_PREFIX)));
    }

    @Override
    public List<Bytes32> matching(ShortId id) {
        return StateCopies.await(
                        layers.state(StateGrpc.StateStub::capsules, Params.page(2, id.cursor()), LayerCalls.PATIENT))
                .getCapsulesList()
                .stream()
                .map(it -> Bytes32.of(it.getCapsuleId().toByteArray()))
                .filter(it -> id.matches(it.hex()))
                .toList();
    }

    @Override
    public int countFiles(Capsule capsule) {
        if (!capsule.held()) {
            return UNCOUNTED;
        }
        ArchiveBytes bytes = new HeldBytes(layers, capsule.id(), capsule.bytes());
        return ZipIndex.read(bytes, capsule.id(), COUNTING)
                .asOptional()
                .map(index -> (int) index.members().filter(it -> !it.isFolder()).count())
                .orElseGet(() -> ZipIndex.isZip(bytes) ? UNCOUNTED : 1);
    }

    @Override
    public boolean remove(Bytes32 id) {
        return StateCopies.await(layers.state(StateGrpc.StateStub::removeCapsule, about(id), LayerCalls.LONG)
                .thenReturn(true)
                .onErrorReturn(has(Status.Code.FAILED_PRECONDITION), false));
    }

    private static Predicate<Throwable> has(Status.Code code) {
        return failure -> Status.fromThrowable(failure).getCode() == code;
    }

    private static CapsuleRequest about(Bytes32 id) {
        return CapsuleRequest.newBuilder().setCapsuleId(StateCopies.bytes(id)).build();
    }
}
