package org.nonos.mesh.state.service.rpc;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.nonos.mesh.kit.gateway.FeeViews;
import org.nonos.mesh.kit.local.ListParts;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.shared.LayerStatus;
import org.nonos.mesh.local.shared.StreamData;
import org.nonos.mesh.local.state.AuditHolderRequest;
import org.nonos.mesh.local.state.CapsuleRequest;
import org.nonos.mesh.local.state.CapsuleView;
import org.nonos.mesh.local.state.CapsulesRequest;
import org.nonos.mesh.local.state.CapsulesResponse;
import org.nonos.mesh.local.state.CarriedRecords;
import org.nonos.mesh.local.state.ClaimRequest;
import org.nonos.mesh.local.state.ContentPart;
import org.nonos.mesh.local.state.ContentRequest;
import org.nonos.mesh.local.state.DeniedResponse;
import org.nonos.mesh.local.state.DenyRequest;
import org.nonos.mesh.local.state.EventsRequest;
import org.nonos.mesh.local.state.FetchProfile;
import org.nonos.mesh.local.state.FetchRequest;
import org.nonos.mesh.local.state.GrantRequest;
import org.nonos.mesh.local.state.HintRequest;
import org.nonos.mesh.local.state.ImportPart;
import org.nonos.mesh.local.state.MadeReceipt;
import org.nonos.mesh.local.state.MakeReceiptRequest;
import org.nonos.mesh.local.state.OfferHolderRequest;
import org.nonos.mesh.local.state.OwnersResponse;
import org.nonos.mesh.local.state.PageRequest;
import org.nonos.mesh.local.state.PeerConfirmation;
import org.nonos.mesh.local.state.PinRequest;
import org.nonos.mesh.local.state.ProofRequest;
import org.nonos.mesh.local.state.PublishHeader;
import org.nonos.mesh.local.state.PublishPart;
import org.nonos.mesh.local.state.PublishedCapsule;
import org.nonos.mesh.local.state.ReceiptBytes;
import org.nonos.mesh.local.state.ReceiptRequest;
import org.nonos.mesh.local.state.ReceiptVerdict;
import org.nonos.mesh.local.state.ReceiptView;
import org.nonos.mesh.local.state.ReceiptsResponse;
import org.nonos.mesh.local.state.RevokeRequest;
import org.nonos.mesh.local.state.RoomRequest;
import org.nonos.mesh.local.state.RootsView;
import org.nonos.mesh.local.state.RunningCapsule;
import org.nonos.mesh.local.state.RunningResponse;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.local.state.StorageView;
import org.nonos.mesh.local.state.StoredEvents;
import org.nonos.mesh.local.state.TransferRequest;
import org.nonos.mesh.local.state.TransferView;
import org.nonos.mesh.local.state.TransfersResponse;
import org.nonos.mesh.local.state.UploadedView;
import org.nonos.mesh.proof.ReceiptKind;
import org.nonos.mesh.proof.receipt.Receipt;
import org.nonos.mesh.protocol.capsule.AccessKey;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.CapsuleInfo;
import org.nonos.mesh.state.api.CapsuleQuery;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.Running;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.StorageInfo;
import org.nonos.mesh.state.receipt.ReceiptFacts;
import org.nonos.mesh.state.service.call.CoreCalls;
import org.nonos.mesh.state.service.call.StateViews;
import org.nonos.mesh.state.service.receipt.Naming;
import org.nonos.mesh.state.service.receipt.ReceiptHandler;
import org.nonos.mesh.state.service.runtime.EventOutbox;
import org.nonos.mesh.state.service.runtime.StateEngine;
import org.nonos.mesh.state.service.runtime.StateRuntime;
import org.nonos.mesh.state.service.storage.ContentRoom;

/** The state layer's local API. */
public final class StateRpc extends StateGrpc.StateImplBase {

    private static final int MAX_PAGE = 500;
    private static final int DEFAULT_PAGE = 100;

    /** This covers the lookup of a manifest and then that of its proof. */
    private static final long FIND_PROOF_MILLIS = 40_000;

    /** The core gives another node at most 30 seconds. */
    private static final long INQUIRY_MILLIS = 40_000;

    private final StateRuntime runtime;

    public StateRpc(StateRuntime runtime) {
        this.runtime = runtime;
    }

    @Override
    public StreamObserver<PublishPart> publishCapsule(StreamObserver<PublishedCapsule> answer) {
        try {
            return new PublishCall(runtime.engine().publisher(), this::beginDelta, runtime.metrics(), answer);
        } catch (StatusRuntimeException e) {
            answer.onError(e);
            return new Discard<>();
        }
    }

    @Override
    public void takeEvents(EventsRequest request, StreamObserver<StoredEvents> answer) {
        // Without a handler, answering a cancelled call would throw.
        ((ServerCallStreamObserver<StoredEvents>) answer).setOnCancelHandler(() -> {});
        try {
            EventOutbox events = runtime.engine().events();
            events.skip(request.getUnstoredTypesList());
            events.take(request.getStoredPosition().toByteArray(), answer);
        } catch (StatusRuntimeException e) {
            answer.onError(e);
        } catch (StoreException e) {
            answer.onError(Status.UNAVAILABLE.withDescription(e.getMessage()).asRuntimeException());
        }
    }

    @Override
    public void makeRoom(RoomRequest request, StreamObserver<Empty> answer) {
        reply(answer, () -> {
            runtime.engine().publisher().makeRoom(request.getLength());
            return Empty.getDefaultInstance();
        });
    }

    @Override
    public void capsuleRecords(CapsuleRequest request, StreamObserver<CarriedRecords> answer) {
        reply(answer, () -> {
            Bytes32 id = id(request.getCapsuleId());
            CapsuleInfo capsule = capsule(id);
            CarriedRecords.Builder records = CarriedRecords.newBuilder()
                    .setSignedManifest(ByteString.copyFrom(capsule.manifest().encode()));
            capsule.proof()
                    .ifPresent(proof -> records.addReceipts(
                            ByteString.copyFrom(proof.receipt().encode())));
            core().<List<ReceiptFacts>>ask(ask -> new StateInput.AskRequiredReceipts(id, ask))
                    .forEach(receipt -> records.addReceipts(ByteString.copyFrom(receipt.encoded())));
            return records.build();
        });
    }

    @Override
    public StreamObserver<ImportPart> importCapsule(StreamObserver<CapsuleView> answer) {
        return new ImportCall(runtime::engine, answer);
    }

    @Override
    public void capsules(CapsulesRequest request, StreamObserver<CapsulesResponse> answer) {
        reply(answer, () -> capsules(core(), false, request));
    }

    static CapsulesResponse capsules(CoreCalls core, boolean patches, CapsulesRequest request) {
        CapsuleQuery query;
        try {
            query = new CapsuleQuery(
                    patches,
                    request.getNewestFirst(),
                    Optional.of(request.getPublisher())
                            .filter(key -> !key.isEmpty())
                            .map(key -> new NodeId(id(key))),
                    Optional.of(request.getName()).filter(name -> !name.isEmpty()),
                    request.getHeldOnly(),
                    request.getCursor(),
                    limit(PageRequest.newBuilder().setLimit(request.getLimit()).build()));
        } catch (IllegalArgumentException e) {
            throw Status.INVALID_ARGUMENT.withDescription(e.getMessage()).asRuntimeException();
        }
        return StateViews.capsules(core.ask(ask -> new StateInput.AskCapsules(query, ask)));
    }

    @Override
    public void capsule(CapsuleRequest request, StreamObserver<CapsuleView> answer) {
        reply(answer, () -> {
            Bytes32 id = id(request.getCapsuleId());
            if (request.getRefuseDenied()) {
                core().<Bytes32>request(ask -> new StateInput.AskAllowed(id, ask));
            }
            return StateViews.capsule(
                    request.getLookUp() ? core().request(ask -> new StateInput.FindCapsule(id, ask)) : capsule(id));
        });
    }

    @Override
    public void findProof(ProofRequest request, StreamObserver<CapsuleView> answer) {
        reply(answer, () -> {
            Bytes32 id = id(request.getCapsuleId());
            return StateViews.capsule(core().request(
                            ask -> new StateInput.FindProof(id, request.getAnnounced(), ask), FIND_PROOF_MILLIS));
        });
    }

    private CapsuleInfo capsule(Bytes32 id) {
        return core().request(ask -> new StateInput.AskCapsule(id, ask));
    }

    @Override
    public void content(ContentRequest request, StreamObserver<ContentPart> answer) {
        try {
            new ContentCall(runtime.engine(), id(request.getCapsuleId()), request, (ServerCallStreamObserver<
                                    ContentPart>)
                            answer)
                    .run();
        } catch (StatusRuntimeException e) {
            answer.onError(e);
        }
    }

    @Override
    public void lease(CapsuleRequest request, StreamObserver<Empty> answer) {
        try {
            ContentLease lease = ContentLease.open(runtime.engine(), id(request.getCapsuleId()));
            ((ServerCallStreamObserver<Empty>) answer).setOnCancelHandler(lease::close);
            answer.onNext(Empty.getDefaultInstance());
        } catch (StatusRuntimeException e) {
            answer.onError(e);
        }
    }

    @Override
    public void fetch(FetchRequest request, StreamObserver<TransferView> answer) {
        reply(answer, () -> {
            Bytes32 capsuleId = id(request.getCapsuleId());
            FetchOptions options = options(request);
            long trafficLeftBytes = request.getForFollow() ? runtime.trafficLeftBytes() : Long.MAX_VALUE;
            return StateViews.transfer(core().request(ask -> new StateInput.Fetch(
                    capsuleId, options, request.getUnlisted(), request.getForFollow(), trafficLeftBytes, ask)));
        });
    }

    @Override
    public void cancelFetch(CapsuleRequest request, StreamObserver<Empty> answer) {
        change(request.getCapsuleId(), StateInput.CancelFetch::new, answer);
    }

    @Override
    public void removeCapsule(CapsuleRequest request, StreamObserver<Empty> answer) {
        change(request.getCapsuleId(), (id, ask) -> new StateInput.Remove(id, request.getForce(), ask), answer);
    }

    @Override
    public void claim(ClaimRequest request, StreamObserver<Empty> answer) {
        reply(answer, () -> {
            Set<Bytes32> needed = ids(request.getNeededList());
            Set<Bytes32> spare = ids(request.getSpareList());
            core().<String>request(
                            ask -> new StateInput.Claim(request.getOwner(), needed, spare, request.getListed(), ask));
            return Empty.getDefaultInstance();
        });
    }

    @Override
    public void grant(GrantRequest request, StreamObserver<Empty> answer) {
        changeAccess(
                request.getAccessKey(),
                (key, ask) -> new StateInput.Grant(id(request.getCapsuleId()), key, ask),
                answer);
    }

    @Override
    public void hint(HintRequest request, StreamObserver<Empty> answer) {
        changeAccess(
                request.getAccessKey(),
                (key, ask) -> new StateInput.Hint(
                        key,
                        request.getCapsulesList().stream()
                                .collect(Collectors.toMap(
                                        it -> id(it.getCapsuleId()),
                                        it -> new NodeId(id(it.getSource())),
                                        (first, _) -> first)),
                        ask),
                answer);
    }

    @Override
    public void revoke(RevokeRequest request, StreamObserver<Empty> answer) {
        changeAccess(request.getAccessKey(), StateInput.Revoke::new, answer);
    }

    private void changeAccess(
            ByteString key,
            BiFunction<AccessKey, Ask<Reply<Boolean>>, StateInput> input,
            StreamObserver<Empty> answer) {
        reply(answer, () -> {
            AccessKey accessKey = new AccessKey(id(key));
            core().<Boolean>request(ask -> input.apply(accessKey, ask));
            return Empty.getDefaultInstance();
        });
    }

    @Override
    public void withdraw(CapsuleRequest request, StreamObserver<CapsuleView> answer) {
        reply(answer, () -> {
            Bytes32 id = id(request.getCapsuleId());
            runtime.engine().publisher().withdraw(capsule(id));
            return StateViews.capsule(capsule(id));
        });
    }

    @Override
    public void owners(Empty request, StreamObserver<OwnersResponse> call) {
        StreamObserver<OwnersResponse> answer = ListParts.sender(call);
        reply(
                answer,
                () -> OwnersResponse.newBuilder()
                        .addAllOwners(core().<List<String>>ask(StateInput.AskOwners::new))
                        .build());
    }

    @Override
    public void offerHolder(OfferHolderRequest request, StreamObserver<PeerConfirmation> answer) {
        reply(answer, () -> {
            NodeId node = new NodeId(id(request.getNodeId()));
            if (request.getRecord().size() != Holder.BYTES) {
                throw Status.INVALID_ARGUMENT
                        .withDescription("A holder record must have " + Holder.BYTES + " bytes.")
                        .asRuntimeException();
            }
            return confirmation(
                    ask -> new StateInput.OfferHolder(node, request.getRecord().toByteArray(), ask));
        });
    }

    @Override
    public void auditHolder(AuditHolderRequest request, StreamObserver<PeerConfirmation> answer) {
        reply(answer, () -> {
            NodeId node = new NodeId(id(request.getNodeId()));
            Bytes32 capsule = id(request.getCapsuleId());
            return confirmation(ask -> new StateInput.AuditHolder(node, capsule, ask));
        });
    }

    private PeerConfirmation confirmation(Function<Ask<Reply<Boolean>>, StateInput> inquiry) {
        return PeerConfirmation.newBuilder()
                .setConfirmed(core().request(inquiry, INQUIRY_MILLIS))
                .build();
    }

    @Override
    public void uploaded(CapsuleRequest request, StreamObserver<UploadedView> answer) {
        reply(answer, () -> {
            Bytes32 capsule = id(request.getCapsuleId());
            return UploadedView.newBuilder()
                    .setBytes(core().<Long>ask(ask -> new StateInput.AskUploaded(capsule, ask)))
                    .build();
        });
    }

    @Override
    public void pin(PinRequest request, StreamObserver<Empty> answer) {
        change(request.getCapsuleId(), (id, ask) -> new StateInput.Pin(id, request.getPinned(), ask), answer);
    }

    @Override
    public void deny(DenyRequest request, StreamObserver<Empty> answer) {
        reply(answer, () -> {
            Set<Bytes32> hashes = ids(request.getHashesList());
            Set<Bytes32> onDisk = runtime.storage().content().room().capsules();
            core().<Integer>request(ask -> new StateInput.Deny(hashes, request.getDenied(), onDisk, ask));
            return Empty.getDefaultInstance();
        });
    }

    @Override
    public void denied(Empty request, StreamObserver<DeniedResponse> answer) {
        reply(answer, () -> {
            DeniedResponse.Builder response = DeniedResponse.newBuilder();
            core().ask(StateInput.AskDenied::new)
                    .forEach(hash -> response.addHashes(ByteString.copyFrom(hash.toArray())));
            return response.build();
        });
    }

    private void change(
            ByteString capsuleId,
            BiFunction<Bytes32, Ask<Reply<Bytes32>>, StateInput> input,
            StreamObserver<Empty> answer) {
        reply(answer, () -> {
            Bytes32 id = id(capsuleId);
            core().<Bytes32>request(ask -> input.apply(id, ask));
            return Empty.getDefaultInstance();
        });
    }

    @Override
    public void storage(Empty request, StreamObserver<StorageView> answer) {
        ContentRoom room = runtime.storage().content().room();
        reply(answer, () -> {
            StorageInfo info = core().ask(StateInput.AskStorage::new);
            return StorageView.newBuilder()
                    .setUsedBytes(room.usedBytes())
                    .setQuotaBytes(room.quotaBytes())
                    .setFreeBytes(room.freeBytes().orElse(0))
                    .setFloorBytes(room.reserveBytes())
                    .setCacheBytes(info.cacheBytes())
                    .setCacheLimitBytes(runtime.cacheLimitBytes())
                    .setSeedingOff(!info.seeds())
                    .build();
        });
    }

    @Override
    public void transfers(Empty request, StreamObserver<TransfersResponse> call) {
        StreamObserver<TransfersResponse> answer = ListParts.sender(call);
        reply(answer, () -> {
            TransfersResponse.Builder response = TransfersResponse.newBuilder();
            core().ask(StateInput.AskTransfers::new)
                    .forEach(transfer -> response.addTransfers(StateViews.transfer(transfer)));
            return response.build();
        });
    }

    @Override
    public void transfer(TransferRequest request, StreamObserver<TransferView> answer) {
        reply(
                answer,
                () -> StateViews.transfer(
                        core().request(ask -> new StateInput.AskTransfer(request.getTransferId(), ask))));
    }

    @Override
    public void receipts(PageRequest request, StreamObserver<ReceiptsResponse> answer) {
        reply(answer, () -> {
            Optional<Bytes32> capsuleId = Optional.of(request.getCapsuleId())
                    .filter(it -> !it.isEmpty())
                    .map(StateRpc::id);
            return StateViews.receipts(
                    core().ask(ask -> new StateInput.AskReceipts(capsuleId, cursor(request), limit(request), ask)));
        });
    }

    @Override
    public void receipt(ReceiptRequest request, StreamObserver<ReceiptView> answer) {
        reply(answer, () -> {
            Bytes32 id = id(request.getReceiptId());
            return StateViews.explained(core().request(ask -> new StateInput.AskReceipt(id, ask)));
        });
    }

    @Override
    public void makeReceipt(MakeReceiptRequest request, StreamObserver<MadeReceipt> answer) {
        Naming naming =
                !request.hasAnonymous() ? Naming.USUAL : request.getAnonymous() ? Naming.ANONYMOUS : Naming.NAMED;
        reply(answer, () -> {
            ReceiptHandler receipts = runtime.engine().receipts();
            Bytes32 capsuleId = id(request.getCapsuleId());
            Optional<ReceiptHandler.Evidence> evidence = Optional.of(request.getEvidence())
                    .filter(_ -> request.hasEvidence())
                    .map(it -> new ReceiptHandler.Evidence(id(it.getCapsuleId()), it.getCycle()));
            return request.getKind().equals(ReceiptKind.HOST_RUN.id())
                    ? receipts.makeHostRun(capsuleId, evidence, naming)
                    : receipts.make(capsuleId, request.getKind(), naming);
        });
    }

    @Override
    public void verifyReceipt(ReceiptBytes request, StreamObserver<ReceiptVerdict> answer) {
        reply(answer, () -> runtime.engine().receipts().verify(encoded(request)));
    }

    @Override
    public void importReceipt(ReceiptBytes request, StreamObserver<ReceiptView> answer) {
        reply(answer, () -> runtime.engine().receipts().bring(encoded(request)));
    }

    @Override
    public void exportReceipt(ReceiptRequest request, StreamObserver<ReceiptBytes> answer) {
        reply(
                answer,
                () -> ReceiptBytes.newBuilder()
                        .setEncoded(
                                ByteString.copyFrom(runtime.engine().receipts().export(id(request.getReceiptId()))))
                        .build());
    }

    private static byte[] encoded(ReceiptBytes request) {
        if (request.getEncoded().isEmpty() || request.getEncoded().size() > Receipt.MAX_BYTES) {
            throw Status.INVALID_ARGUMENT
                    .withDescription("A receipt must have 1 to " + Receipt.MAX_BYTES + " bytes, but this one has "
                            + request.getEncoded().size() + ".")
                    .asRuntimeException();
        }
        return request.getEncoded().toByteArray();
    }

    @Override
    public void roots(Empty request, StreamObserver<RootsView> answer) {
        reply(answer, () -> StateViews.roots(core().ask(StateInput.AskRoots::new)));
    }

    @Override
    public void reportRunning(RunningCapsule request, StreamObserver<Empty> answer) {
        reply(answer, () -> {
            Running capsule = new Running(
                    id(request.getCapsuleId()),
                    id(request.getDigest()),
                    request.getSinceMillis(),
                    request.getHidden(),
                    request.getExpiresAtMillis());
            core().<Running>request(ask -> new StateInput.ReportRunning(capsule, ask));
            return Empty.getDefaultInstance();
        });
    }

    @Override
    public void removeRunning(CapsuleRequest request, StreamObserver<Empty> answer) {
        reply(answer, () -> {
            Bytes32 capsuleId = id(request.getCapsuleId());
            core().<Running>request(ask -> new StateInput.RemoveRunning(capsuleId, ask));
            return Empty.getDefaultInstance();
        });
    }

    @Override
    public void running(Empty request, StreamObserver<RunningResponse> call) {
        StreamObserver<RunningResponse> answer = ListParts.sender(call);
        reply(answer, () -> {
            RunningResponse.Builder response = RunningResponse.newBuilder();
            core().ask(StateInput.AskRunning::new)
                    .forEach(running -> response.addCapsules(StateViews.running(running)));
            return response.build();
        });
    }

    @Override
    public StreamObserver<StreamData> serveStream(StreamObserver<StreamData> responses) {
        try {
            return runtime.engine().served().open(responses);
        } catch (StatusRuntimeException e) {
            responses.onError(e);
            return new Discard<>();
        }
    }

    @Override
    public void status(Empty request, StreamObserver<LayerStatus> answer) {
        reply(answer, runtime::status);
    }

    private CoreCalls core() {
        return runtime.engine().core();
    }

    static <T> void reply(StreamObserver<T> answer, Supplier<T> value) {
        try {
            T ready = value.get();
            answer.onNext(ready);
            answer.onCompleted();
        } catch (StatusRuntimeException e) {
            answer.onError(e);
        }
    }

    private static FetchOptions options(FetchRequest request) {
        if (request.getLegs() < 0 || request.getLegs() > FetchOptions.MAX_LEGS) {
            throw Status.INVALID_ARGUMENT
                    .withDescription("A fetch must use 1 to " + FetchOptions.MAX_LEGS + " circuits (legs).")
                    .asRuntimeException();
        }
        boolean fast = request.getProfile() == FetchProfile.FAST;
        return new FetchOptions(
                request.getLegs(),
                fast ? FetchOptions.Profile.FAST : FetchOptions.Profile.FRUGAL,
                FeeViews.order(request.getFare()),
                request.getDirect(),
                request.getBase().isEmpty() ? Optional.empty() : Optional.of(id(request.getBase())));
    }

    static int limit(PageRequest request) {
        int limit = request.getLimit();
        return limit < 1 ? DEFAULT_PAGE : Math.min(limit, MAX_PAGE);
    }

    static Optional<Bytes32> cursor(PageRequest request) {
        Function<String, Optional<Bytes32>> parse = text -> Optional.of(Bytes32.parseHex(text)
                .asOptional()
                .orElseThrow(() -> Status.INVALID_ARGUMENT
                        .withDescription("The cursor is not valid. Use the nextCursor of the previous page.")
                        .asRuntimeException()));
        return request.getCursor().isEmpty() ? Optional.empty() : parse.apply(request.getCursor());
    }

    private static Set<Bytes32> ids(List<ByteString> list) {
        return list.stream().map(StateRpc::id).collect(Collectors.toSet());
    }

    static Bytes32 id(ByteString bytes) {
        if (bytes.size() != Bytes32.LENGTH) {
            throw Status.INVALID_ARGUMENT
                    .withDescription("An id or digest must have 32 bytes, but this one has " + bytes.size() + ".")
                    .asRuntimeException();
        }
        return Bytes32.of(bytes.toByteArray());
    }

    /** Takes what a caller still sends after it was refused. */
    private static final class Discard<T> implements StreamObserver<T> {
        @Override
        public void onNext(T value) {}

        @Override
        public void onError(Throwable error) {}

        @Override
        public void onCompleted() {}
    }

    /**
     * Begins an upload that sends only the differences from an earlier capsule. This node must have published that capsule
     * itself, so an upload never shows what the node has read anonymously.
     */
    private DeltaUpload beginDelta(PublishHeader header, DeltaUpload.Sink sink) {
        StateEngine engine = runtime.engine();
        Bytes32 base = id(header.getBase());
        ShardLayout layout = engine.ownPatches()
                .publication(base)
                .orElseThrow(DeltaUpload::unusableBase)
                .description()
                .layout();
        return new DeltaUpload(
                layout.length(), index -> engine.served().chunk(base, layout, index), header.getLength(), sink);
    }
}
