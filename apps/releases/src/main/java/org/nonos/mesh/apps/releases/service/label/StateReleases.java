package org.nonos.mesh.apps.releases.service.label;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.nonos.mesh.approval.Companion;
import org.nonos.mesh.approval.ReleaseContent;
import org.nonos.mesh.apps.releases.label.PatchStore;
import org.nonos.mesh.apps.releases.label.ReleaseCost;
import org.nonos.mesh.apps.releases.label.ReleaseStore;
import org.nonos.mesh.apps.sharing.service.zone.StateCopies;
import org.nonos.mesh.apps.sharing.zone.owner.LabelledCapsules;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.capsule.zip.ZipIndex;
import org.nonos.mesh.capsule.zip.ZipLimits;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.SmallCapsules;
import org.nonos.mesh.local.patch.HeldPatchView;
import org.nonos.mesh.local.patch.PatchCostView;
import org.nonos.mesh.local.patch.PatchRequest;
import org.nonos.mesh.local.patch.PatchWorkView;
import org.nonos.mesh.local.patch.PatchesGrpc;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.state.CapsuleRequest;
import org.nonos.mesh.local.state.CapsuleView;
import org.nonos.mesh.local.state.CapsulesRequest;
import org.nonos.mesh.local.state.GrantRequest;
import org.nonos.mesh.local.state.HintRequest;
import org.nonos.mesh.local.state.PublishHeader;
import org.nonos.mesh.local.state.RevokeRequest;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.proof.attached.ProvedReceipt;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.capsule.AccessKey;
import org.nonos.mesh.protocol.capsule.PatchName;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.text.ShortId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.rollout.follow.ArchiveNames;
import reactor.core.publisher.Mono;

/** Asks the state layer about the capsules that labels have named, and deletes them. */
public final class StateReleases implements ReleaseStore {
    private static final int MAX_COUNTED = 64;
    private static final ZipLimits COUNTING =
            new ZipLimits(ZipIndex.MAX_MEMBERS, Long.MAX_VALUE, Long.MAX_VALUE, false);

    private final LayerCalls layers;
    private final NodeId self;

    /** The guards run every second while patches are made, and must not read an archive's index each time. */
    private final Map<Bytes32, Integer> counted = Collections.synchronizedMap(new BoundedMap<>(MAX_COUNTED));

    public StateReleases(LayerCalls layers, NodeId self) {
        this.layers = layers;
        this.self = self;
    }

    /** The request has no {@code look_up}, so other nodes do not learn what a private zone names. */
    @Override
    public Optional<Capsule> find(Bytes32 id) {
        return view(id).map(it -> capsule(id, it));
    }

    private Optional<CapsuleView> view(Bytes32 id) {
        return StateCopies.await(layers.state(StateGrpc.StateStub::capsule, about(id), LayerCalls.PATIENT)
                .map(Optional::of)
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
                        || view.getOwnersList().stream().anyMatch(it -> it.startsWith(LabelledCapsules.OWNER_PREFIX)),
                view.getIsPrivate(),
                view.getWithdrawn());
    }

    @Override
    public Optional<ReleaseContent> describe(Bytes32 id) {
        return view(id).map(it -> new ReleaseContent(
                it.getLength(), it.getDataShards(), id(it.getShardRoot()), it.getName(), it.getVersion()));
    }

    @Override
    public byte[] read(Capsule capsule) {
        byte[] bytes = new byte[Math.toIntExact(capsule.bytes())];
        new HeldBytes(layers, capsule.id(), bytes.length).read(0, bytes, 0, bytes.length);
        return bytes;
    }

    @Override
    public Bytes32 publishCompanion(byte[] sealed, boolean isPrivate) {
        PublishHeader header = PublishHeader.newBuilder()
                .setName(Companion.NAME)
                .setVersion(Companion.VERSION)
                .setLength(sealed.length)
                .setIsPrivate(isPrivate)
                .build();
        return id(StateCopies.await(SmallCapsules.publish(layers, header, sealed))
                .getCapsule()
                .getCapsuleId());
    }

    @Override
    public void grant(Bytes32 capsule, AccessKey key) {
        GrantRequest request = GrantRequest.newBuilder()
                .setAccessKey(StateCopies.bytes(key.secret()))
                .setCapsuleId(StateCopies.bytes(capsule))
                .build();
        StateCopies.await(layers.state(StateGrpc.StateStub::grant, request, LayerCalls.PATIENT));
    }

    @Override
    public void hint(AccessKey key, Map<Bytes32, NodeId> sources) {
        HintRequest.Builder request = HintRequest.newBuilder().setAccessKey(StateCopies.bytes(key.secret()));
        sources.forEach((capsule, source) -> request.addCapsulesBuilder()
                .setCapsuleId(StateCopies.bytes(capsule))
                .setSource(StateCopies.bytes(source.key())));
        StateCopies.await(layers.state(StateGrpc.StateStub::hint, request.build(), LayerCalls.PATIENT));
    }

    @Override
    public void revoke(AccessKey key) {
        RevokeRequest request = RevokeRequest.newBuilder()
                .setAccessKey(StateCopies.bytes(key.secret()))
                .build();
        StateCopies.await(layers.state(StateGrpc.StateStub::revoke, request, LayerCalls.PATIENT));
    }

    @Override
    public void withdraw(Bytes32 capsule) {
        if (view(capsule).filter(it -> id(it.getPublisher()).equals(self.key())).isPresent()) {
            StateCopies.await(layers.state(StateGrpc.StateStub::withdraw, about(capsule), LayerCalls.LONG));
        }
    }

    @Override
    public List<Bytes32> matching(ShortId id) {
        return StateCopies.await(layers.state(
                        StateGrpc.StateStub::capsules,
                        CapsulesRequest.newBuilder()
                                .setLimit(2)
                                .setCursor(id.cursor())
                                .build(),
                        LayerCalls.PATIENT))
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
        int files = Optional.ofNullable(counted.get(capsule.id())).orElseGet(() -> count(capsule));
        counted.put(capsule.id(), files);
        return files;
    }

    private int count(Capsule capsule) {
        ArchiveBytes bytes = new HeldBytes(layers, capsule.id(), capsule.bytes());
        Decoded<ZipIndex> read = ZipIndex.read(bytes, capsule.id(), COUNTING);
        // No follower can unpack a folder whose archive is damaged, for example because its upload was cut short.
        if (read instanceof Decoded.Refused<ZipIndex> refused
                && !refused.code().equals(ZipIndex.TOO_LARGE)
                && capsule.name().endsWith(ArchiveNames.FOLDER_ENDING)) {
            return 0;
        }
        return read.asOptional()
                .map(index -> (int) index.members().filter(it -> !it.isFolder()).count())
                .orElseGet(() -> ZipIndex.isZip(bytes) ? UNCOUNTED : 1);
    }

    @Override
    public boolean remove(Bytes32 id) {
        return StateCopies.await(layers.state(StateGrpc.StateStub::removeCapsule, about(id), LayerCalls.LONG)
                .thenReturn(true)
                .onErrorReturn(has(Status.Code.FAILED_PRECONDITION), false));
    }

    @Override
    public PatchStore.Progress prepare(PatchName move, Need need) {
        return progress(layers.patches(
                PatchesGrpc.PatchesStub::prepare,
                request(move, need),
                need == Need.URGENT ? LayerCalls.QUICK : LayerCalls.LONG));
    }

    @Override
    public PatchStore.Progress current() {
        return progress(layers.patches(PatchesGrpc.PatchesStub::current, Empty.getDefaultInstance(), LayerCalls.QUICK));
    }

    private static PatchStore.Progress progress(Mono<PatchWorkView> call) {
        PatchWorkView work = StateCopies.await(call);
        return new PatchStore.Progress(
                work.getFinished(), work.getQueued(), work.getDoneBytes(), work.getTotalBytes(), work.getProblem());
    }

    @Override
    public ReleaseCost cost(PatchName move) {
        PatchCostView cost = StateCopies.await(
                layers.patches(PatchesGrpc.PatchesStub::cost, request(move, Need.ALL), LayerCalls.QUICK));
        return new ReleaseCost(cost.getUpdateBytes(), cost.getFirstDownloadBytes(), cost.getUnpatchedBytes());
    }

    @Override
    public List<PatchStore.Patch> patches() {
        return StateCopies.await(
                        layers.patches(PatchesGrpc.PatchesStub::held, Empty.getDefaultInstance(), LayerCalls.QUICK))
                .getPatchesList()
                .stream()
                .map(StateReleases::patch)
                .toList();
    }

    private static PatchStore.Patch patch(HeldPatchView view) {
        Optional<Bytes32> base = view.getBase().isEmpty() ? Optional.empty() : Optional.of(id(view.getBase()));
        return new PatchStore.Patch(
                id(view.getCapsuleId()), new PatchName(base, id(view.getTarget())), view.getLength());
    }

    private static Bytes32 id(ByteString bytes) {
        return Bytes32.of(bytes.toByteArray());
    }

    private static PatchRequest request(PatchName move, Need need) {
        return PatchRequest.newBuilder()
                .setBase(move.base().map(StateCopies::bytes).orElse(ByteString.EMPTY))
                .setTarget(StateCopies.bytes(move.target()))
                .setUrgent(need == Need.URGENT)
                .setUpdateSuffices(need == Need.UPDATE || need == Need.URGENT)
                .setBackground(need == Need.BACKGROUND)
                .build();
    }

    private static Predicate<Throwable> has(Status.Code code) {
        return failure -> Status.fromThrowable(failure).getCode() == code;
    }

    private static CapsuleRequest about(Bytes32 id) {
        return CapsuleRequest.newBuilder().setCapsuleId(StateCopies.bytes(id)).build();
    }
}
