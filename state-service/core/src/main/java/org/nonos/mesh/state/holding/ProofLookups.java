package org.nonos.mesh.state.holding;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.nonos.mesh.proof.attached.ProvedReceipt;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.catalogue.Tables;
import org.nonos.mesh.state.fetch.Transfer;
import org.nonos.mesh.state.intake.RecordIntake;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.remote.Inquiry;

/**
 * Gets a capsule's proof for a reader who wants to see it before anything is fetched. It asks holders and storers over the kind of
 * circuit that the fetch would use, and keeps the answer private.
 */
public final class ProofLookups {

    private static final int MAX_RUNNING = 16;
    private static final int MAX_HOLDERS_ASKED = 3;
    private static final int MAX_ASKED = 6;
    private static final long TIMEOUT_MILLIS = 20_000;

    private final Transfer.Parts parts;
    private final Catalogue catalogue;
    private final StateQuestions questions;
    private int running;

    public ProofLookups(Transfer.Parts parts, StateQuestions questions) {
        this.parts = parts;
        this.catalogue = parts.catalogue();
        this.questions = questions;
    }

    /** Answers once the proof is here, or when nobody has sent it. */
    public void find(StateInput.FindProof request, long nowMillis, Effects<StateEffect> out) {
        Optional<Manifest> lacking = Optional.ofNullable(catalogue.manifest(request.capsuleId()))
                .map(Tables.StoredManifest::manifest)
                .filter(manifest -> ProvedReceipt.isRequiredBy(manifest)
                        && catalogue.proofs().of(manifest).isEmpty());
        List<NodeId> sources = lacking.map(this::sources).orElse(List.of());
        if (sources.isEmpty() || running >= MAX_RUNNING) {
            answer(request, out);
            return;
        }
        running++;
        catalogue.use(request.capsuleId());
        Search search = new Search(request, lacking.orElseThrow(), new LinkedHashMap<>());
        for (NodeId source : sources) {
            Inquiry inquiry = new Inquiry(
                    parts.sessions(),
                    List.of(new StreamMessage.GetAbout(
                            1, StreamMessage.Records.RECEIPTS, catalogue.requestName(request.capsuleId(), source))),
                    nowMillis + TIMEOUT_MILLIS,
                    (replies, effects) -> ended(search, source, replies, effects));
            search.open().put(source, inquiry);
            inquiry.startOnLeg(source, Secrecy.ofFetch(request.announced()), out);
        }
    }

    private record Search(StateInput.FindProof request, Manifest manifest, Map<NodeId, Inquiry> open) {}

    private List<NodeId> sources(Manifest manifest) {
        Bytes32 id = manifest.capsuleId();
        if (manifest.isPrivate()) {
            return draw(catalogue.offering(id, parts.cycles().current()), MAX_ASKED).stream()
                    .filter(node -> !node.equals(parts.self()))
                    .toList();
        }
        return Stream.of(
                        draw(catalogue.offering(id, parts.cycles().current()), MAX_HOLDERS_ASKED),
                        List.of(manifest.description().publisher()),
                        catalogue.storers().draw(id, Set.of(parts.self()), MAX_ASKED, parts.random()),
                        draw(catalogue.storers().substitutes(), MAX_ASKED))
                .flatMap(List::stream)
                .filter(node -> !node.equals(parts.self()))
                .distinct()
                .limit(MAX_ASKED)
                .toList();
    }

    private List<NodeId> draw(Collection<NodeId> nodes, int count) {
        List<NodeId> shuffled = new ArrayList<>(nodes);
        Collections.shuffle(shuffled, parts.random());
        return shuffled.stream().limit(count).toList();
    }

    private void ended(Search search, NodeId source, List<StreamMessage> replies, Effects<StateEffect> out) {
        if (search.open().remove(source) == null) {
            return;
        }
        if (!replies.isEmpty()
                && replies.getFirst() instanceof StreamMessage.RecordsReply reply
                && parts.intake().proofs().privately(search.manifest(), reply.encoded(), out)
                        == RecordIntake.Result.FALSE) {
            out.add(new StateEffect.Observe(source, StateEffect.Behaviour.FALSE_CONTENT, "forged-receipt"));
        }
        if (search.open().isEmpty() || catalogue.proofs().of(search.manifest()).isPresent()) {
            search.open().values().forEach(inquiry -> inquiry.cancel(out));
            search.open().clear();
            running--;
            catalogue.release(search.manifest().capsuleId());
            answer(search.request(), out);
        }
    }

    private void answer(StateInput.FindProof request, Effects<StateEffect> out) {
        out.add(new StateEffect.Answer<>(request.ask(), questions.capsule(request.capsuleId())));
    }
}
