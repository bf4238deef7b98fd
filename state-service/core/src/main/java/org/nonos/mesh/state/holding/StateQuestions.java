package org.nonos.mesh.state.holding;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.CapsuleInfo;
import org.nonos.mesh.state.api.RecordPage;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.Reply.Why;
import org.nonos.mesh.state.api.RootsInfo;
import org.nonos.mesh.state.api.StateEffect.Answer;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.StateInput.Asked;
import org.nonos.mesh.state.api.StorageInfo;
import org.nonos.mesh.state.catalogue.CapsuleLists;
import org.nonos.mesh.state.catalogue.CapsuleMarks.PartsOrigin;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.catalogue.DenyList;
import org.nonos.mesh.state.catalogue.Tables.StoredManifest;
import org.nonos.mesh.state.fetch.Transfers;
import org.nonos.mesh.state.offer.ReceiptOutbox;
import org.nonos.mesh.state.receipt.ReceiptFacts;
import org.nonos.mesh.state.reconcile.RootExchange;
import org.nonos.mesh.state.time.AnchorChain;

/** Answers what is asked about the state; changes nothing. */
public final class StateQuestions {

    private final Catalogue catalogue;
    private final AnchorChain cycles;
    private final Transfers transfers;
    private final RootExchange exchange;
    private final ReceiptOutbox outbox;
    private final Retention retention;

    public StateQuestions(
            Catalogue catalogue,
            AnchorChain cycles,
            Transfers transfers,
            RootExchange exchange,
            ReceiptOutbox outbox,
            Retention retention) {
        this.retention = retention;
        this.outbox = outbox;
        this.catalogue = catalogue;
        this.cycles = cycles;
        this.transfers = transfers;
        this.exchange = exchange;
    }

    public Answer<?> answer(Asked question) {
        return switch (question) {
            case StateInput.AskCapsules(var query, var ask) ->
                new Answer<>(ask, new CapsuleLists(catalogue).page(query, cycles.current()));
            case StateInput.AskPatchesOf(var publisher, var ask) ->
                new Answer<>(ask, catalogue.patches().publishedBy(publisher));
            case StateInput.AskManifestsNamed(String prefix, var after, int limit, var ask) -> {
                List<Manifest> manifests = new CapsuleLists(catalogue).named(prefix, after, limit);
                yield new Answer<>(
                        ask,
                        RecordPage.of(manifests, limit, catalogue.manifests().size(), Manifest::capsuleId));
            }
            case StateInput.AskCapsule(Bytes32 id, var ask) -> new Answer<>(ask, capsule(id));
            case StateInput.AskReceipts(var capsuleId, var after, int limit, var ask) -> {
                List<ReceiptFacts> stored = capsuleId
                        .map(id -> catalogue.receipts().about(id, after, limit))
                        .orElseGet(() -> catalogue.receipts().after(after, limit));
                List<ReceiptFacts> receipts = Stream.concat(stored.stream(), outbox.after(after))
                        .filter(receipt ->
                                capsuleId.map(receipt.capsuleId()::equals).orElse(true))
                        .sorted(Comparator.comparing(ReceiptFacts::id))
                        .limit(limit)
                        .toList();
                int total = catalogue.receipts().size()
                        + (int) outbox.after(Optional.empty()).count();
                yield new Answer<>(ask, RecordPage.of(receipts, limit, total, ReceiptFacts::id));
            }
            case StateInput.AskReceipt(Bytes32 id, var ask) -> new Answer<>(ask, receipt(id));
            case StateInput.AskRequiredReceipts(Bytes32 id, var ask) ->
                new Answer<>(
                        ask,
                        Stream.concat(
                                        catalogue.privateRecords().proofs(id).stream(),
                                        catalogue.receipts().requiredOf(id).stream())
                                .distinct()
                                .toList());
            case StateInput.AskRing(Bytes32 root, var ask) ->
                new Answer<>(ask, catalogue.rings().get(root));
            case StateInput.AskOwners(var ask) ->
                new Answer<>(ask, catalogue.claims().owners());
            case StateInput.AskStorage(var ask) ->
                new Answer<>(ask, new StorageInfo(retention.cacheBytes(), catalogue.seeds()));
            case StateInput.AskListed(var ask) ->
                new Answer<>(
                        ask,
                        catalogue
                                .heldOrInUse()
                                .filter(id -> !catalogue.marks().isUnlisted(id)
                                        && (catalogue.holds(id) || transfers.isFetching(id)))
                                .collect(Collectors.toSet()));
            case StateInput.AskPartsReadable(Bytes32 id, var ask) -> new Answer<>(ask, arePartsReadable(id));
            case StateInput.AskDenied(var ask) ->
                new Answer<>(ask, catalogue.denied().hashes());
            case StateInput.AskAllowed(Bytes32 id, var ask) ->
                new Answer<>(ask, catalogue.denied().contains(id) ? DenyList.refusal() : Reply.given(id));
            case StateInput.AskTransfers(var ask) -> new Answer<>(ask, transfers.shown());
            case StateInput.AskTransfer(String id, var ask) -> new Answer<>(ask, transfers.one(id));
            case StateInput.AskRunning(var ask) ->
                new Answer<>(ask, List.copyOf(catalogue.running().all()));
            case StateInput.AskRoots(var ask) -> new Answer<>(ask, roots());
        };
    }

    Reply<CapsuleInfo> capsule(Bytes32 id) {
        StoredManifest stored = catalogue.manifest(id);
        return stored == null ? Reply.refused(Why.NOT_FOUND, catalogue.whyUnknown(id)) : Reply.given(info(stored));
    }

    /** A range that skipped the parts of a direct fetch would show its holder that both come from one node. */
    private boolean arePartsReadable(Bytes32 id) {
        StoredManifest stored = catalogue.manifest(id);
        return stored != null
                && !catalogue.proofs().isUnchecked(stored.manifest())
                && !catalogue.marks().hasParts(id, PartsOrigin.DIRECT);
    }

    private CapsuleInfo info(StoredManifest stored) {
        Bytes32 capsuleId = stored.manifest().capsuleId();
        long readableBytes = catalogue.holds(capsuleId)
                ? stored.manifest().description().length()
                : transfers.readableBytes(capsuleId);
        return catalogue.info(stored, cycles.current(), readableBytes);
    }

    private Reply<ReceiptFacts> receipt(Bytes32 id) {
        ReceiptFacts receipt = outbox.get(id)
                .or(() -> Optional.ofNullable(catalogue.receipts().get(id)))
                .or(() -> catalogue.privateRecords().proof(id).filter(it -> catalogue.isPrivate(it.capsuleId())))
                .orElse(null);
        return receipt == null
                ? Reply.refused(
                        Why.NOT_FOUND, "No such receipt is known here. Run mesh receipts to list the known ones.")
                : Reply.given(receipt);
    }

    private RootsInfo roots() {
        return new RootsInfo(
                exchange.ours(),
                catalogue.running().all().size(),
                catalogue.manifestCount(),
                catalogue.receipts().tree().size(),
                cycles.last().cycle(),
                cycles.last().anchor(),
                exchange.heard());
    }
}
