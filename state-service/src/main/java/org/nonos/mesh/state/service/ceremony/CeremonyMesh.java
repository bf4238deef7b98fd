package org.nonos.mesh.state.service.ceremony;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.nonos.mesh.kit.local.ListParts;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.trust.TrustGrpc;
import org.nonos.mesh.local.trust.TrustVerdict;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.CapsuleInfo;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.RecordPage;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.RootsInfo;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.TransferInfo;
import org.nonos.mesh.state.api.TransferState;
import org.nonos.mesh.state.ceremony.CeremonyLabel;
import org.nonos.mesh.state.service.call.CoreCalls;
import org.nonos.mesh.state.service.publish.Publication;
import org.nonos.mesh.state.service.publish.Publisher;
import org.nonos.mesh.state.service.runtime.StateRuntime;
import org.nonos.mesh.state.service.storage.DiskTrouble;

/**
 * What ceremonies need of the node: its capsules, and whom it trusts. Every call may wait, and throw a {@link
 * StatusRuntimeException} while the node is not up or is busy.
 */
public record CeremonyMesh(StateRuntime runtime, LocalChannels channels) {

    private static final int LABELLED_PER_PAGE = 1_024;
    private static final long TRUST_DEADLINE_MILLIS = 2_000;

    NodeId self() {
        return runtime.self();
    }

    private CoreCalls core() {
        return runtime.engine().core();
    }

    RootsInfo roots() {
        return core().ask(StateInput.AskRoots::new);
    }

    /**
     * Every capsule whose name says that it belongs to a ceremony: anybody may name thousands so, and which of them
     * matter is for the caller to say.
     */
    void eachLabelled(Consumer<Manifest> each) {
        Optional<Bytes32> next = Optional.empty();
        do {
            Optional<Bytes32> after = next;
            RecordPage<Manifest> page = core().ask(ask ->
                    new StateInput.AskManifestsNamed(CeremonyLabel.PREFIX, after, LABELLED_PER_PAGE, ask));
            page.items().forEach(each);
            next = page.next();
        } while (next.isPresent());
    }

    /** A capsule's bytes, if all of them are here and there are not too many. */
    Optional<byte[]> content(Bytes32 capsuleId, long maxBytes) {
        Reply<CapsuleInfo> known = core().ask(ask -> new StateInput.AskCapsule(capsuleId, ask));
        if (!(known instanceof Reply.Given<CapsuleInfo>(CapsuleInfo info))
                || !info.held()
                || info.manifest().description().length() > maxBytes) {
            return Optional.empty();
        }
        ShardLayout layout = info.manifest().description().layout();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int index = 0; index < layout.chunks(); index++) {
            Optional<byte[]> chunk = runtime.engine().served().chunk(capsuleId, layout, index);
            if (chunk.isEmpty()) {
                return Optional.empty();
            }
            bytes.writeBytes(chunk.get());
        }
        return Optional.of(bytes.toByteArray());
    }

    /** Asked for again and again, it is one fetch. */
    void fetch(Bytes32 capsuleId) {
        core().<Reply<TransferInfo>>ask(ask -> new StateInput.Fetch(capsuleId, FetchOptions.DEFAULT, ask));
    }

    /** The capsules that are being fetched, or wait for it. */
    Set<Bytes32> fetching() {
        return core().ask(StateInput.AskTransfers::new).stream()
                .filter(transfer -> transfer.state() == TransferState.RUNNING)
                .map(TransferInfo::capsuleId)
                .collect(Collectors.toSet());
    }

    CapsuleInfo publish(CeremonyLabel label, byte[] content) {
        Publisher publisher = runtime.engine().publisher();
        try {
            Publication publication = publisher.begin(label.name(), label.version(), Coding.FOUR_PLUS_TWO);
            try {
                Optional<String> problem = publication.add(ByteBuffer.wrap(content));
                if (problem.isPresent()) {
                    throw Status.FAILED_PRECONDITION
                            .withDescription(problem.get())
                            .asRuntimeException();
                }
                return publisher
                        .finish(label.name(), label.version(), publication)
                        .capsule();
            } finally {
                publisher.end(publication);
            }
        } catch (IOException e) {
            throw DiskTrouble.refusal(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Status.CANCELLED.withDescription("The node is stopping.").asRuntimeException();
        }
    }

    /** The peers whose trust score says that they are trusted. */
    Set<NodeId> trusted() {
        return ListParts.join(TrustGrpc.newBlockingStub(channels.to(Layer.TRUST))
                        .withDeadlineAfter(TRUST_DEADLINE_MILLIS, TimeUnit.MILLISECONDS)
                        .scores(Empty.getDefaultInstance()))
                .getScoresList()
                .stream()
                .filter(score -> score.getVerdict() == TrustVerdict.TRUSTED && !score.getGranted())
                .flatMap(score -> NodeId.decode(score.getNodeId().toByteArray()).asOptional().stream())
                .collect(Collectors.toSet());
    }
}
