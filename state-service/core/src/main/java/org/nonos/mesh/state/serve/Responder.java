package org.nonos.mesh.state.serve;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateEffect.Counted;
import org.nonos.mesh.state.api.StateEffect.Happening;
import org.nonos.mesh.state.api.StateEffect.Refused;
import org.nonos.mesh.state.api.StateEffect.ServeReply;
import org.nonos.mesh.state.api.StateEffect.ServeShard;
import org.nonos.mesh.state.api.TransferShape;
import org.nonos.mesh.state.catalogue.AccessTable;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.catalogue.Tables;
import org.nonos.mesh.state.message.StreamCodec;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.message.StreamMessage.GetAbout;
import org.nonos.mesh.state.message.StreamMessage.GetPadding;
import org.nonos.mesh.state.message.StreamMessage.GetRecords;
import org.nonos.mesh.state.message.StreamMessage.GetShard;
import org.nonos.mesh.state.message.StreamMessage.GetSketch;
import org.nonos.mesh.state.message.StreamMessage.GetStarting;
import org.nonos.mesh.state.message.StreamMessage.GetTree;
import org.nonos.mesh.state.message.StreamMessage.Records;
import org.nonos.mesh.state.message.StreamMessage.RecordsReply;
import org.nonos.mesh.state.message.StreamMessage.Refusal;
import org.nonos.mesh.state.message.StreamMessage.SketchReply;
import org.nonos.mesh.state.message.StreamMessage.Tree;
import org.nonos.mesh.state.message.StreamMessage.TreeNodes;
import org.nonos.mesh.state.receipt.ReceiptFacts;
import org.nonos.mesh.state.reuse.IndexPage;
import org.nonos.mesh.state.sketch.Sketch;
import org.nonos.mesh.state.swarm.PartialCopy;
import org.nonos.mesh.state.swarm.Swarms;
import org.nonos.mesh.state.tree.PrefixTree;
import org.nonos.mesh.state.tree.TreeNode;

/** Answers requests of far nodes, whoever they are. {@link Swarms} keeps the little that is remembered of them. */
public final class Responder {

    private static final int MAX_COUNTED_CAPSULES = 1_024;

    private final Catalogue catalogue;
    private final OfferIntake offers;
    private final Swarms swarms;
    private final PrivateAnswers privately;
    private final SketchAllowance sketches = new SketchAllowance();
    private final Set<Bytes32> servedThisCycle = new HashSet<>();
    private final Map<Bytes32, Long> uploadedBytes = new BoundedMap<>(MAX_COUNTED_CAPSULES);

    public Responder(Catalogue catalogue, OfferIntake offers, Swarms swarms) {
        this.swarms = swarms;
        this.privately = new PrivateAnswers(catalogue, swarms);
        this.offers = offers;
        this.catalogue = catalogue;
    }

    public void request(long stream, byte[] bytes, long nowMillis, Effects<StateEffect> out) {
        switch (StreamCodec.decode(bytes)) {
            case Decoded.Ok<StreamMessage>(StreamMessage message) -> answer(stream, message, nowMillis, out);
            case Decoded.Refused<StreamMessage>(String code, String ignored) -> {
                out.add(new Refused(code));
                refuse(stream, Math.max(0, StreamCodec.requestOf(bytes)), Refusal.NOT_UNDERSTOOD, out);
            }
        }
    }

    private void answer(long stream, StreamMessage message, long nowMillis, Effects<StateEffect> out) {
        switch (message) {
            case GetTree(int request, Tree tree, var prefixes) ->
                reply(
                        stream,
                        new TreeNodes(
                                request,
                                prefixes.stream()
                                        .map(catalogue.tree(tree)::nodeAt)
                                        .toList()),
                        out);
            case GetSketch asked -> sketch(stream, asked, nowMillis, out);
            case GetRecords(int request, Records records, var ids) ->
                reply(stream, new RecordsReply(request, records, records(records, ids)), out);
            case GetStarting(int request, Records records, var starts) ->
                reply(stream, new RecordsReply(request, records, records(records, starting(records, starts))), out);
            case GetAbout(int request, Records records, Bytes32 capsuleId) ->
                reply(stream, new RecordsReply(request, records, about(records, capsuleId)), out);
            case StreamMessage.GetCompanions asked -> reply(stream, companions(asked), out);
            case StreamMessage.Companions m -> notARequest(stream, m, out);
            case GetShard asked -> shard(stream, asked, nowMillis, out);
            case GetPadding(int request, Bytes32 name) -> {
                Bytes32 capsuleId = privately.capsuleOf(name);
                if (heldOrPartial(capsuleId).isEmpty()) {
                    refuse(stream, request, Refusal.NOT_HELD, out);
                } else if (swarms.servesPadding(stream, capsuleId)) {
                    reply(stream, new StreamMessage.Padding(request, TransferShape.ANSWER_BYTES), out);
                } else {
                    refuse(stream, request, Refusal.BUSY, out);
                }
            }
            case StreamMessage.GetHave asked -> have(stream, asked, out);
            case StreamMessage.Have m -> notARequest(stream, m, out);
            case StreamMessage.GetIndex asked -> index(stream, asked, nowMillis, out);
            case StreamMessage.Index m -> notARequest(stream, m, out);
            case StreamMessage.OfferRecords offer -> reply(stream, offers.take(offer, nowMillis, out), out);
            case StreamMessage.OfferReply m -> notARequest(stream, m, out);
            case StreamMessage.GetRing asked -> reply(stream, ringPart(asked), out);
            case StreamMessage.RingPart m -> notARequest(stream, m, out);
            case SketchReply m -> notARequest(stream, m, out);
            case TreeNodes m -> notARequest(stream, m, out);
            case RecordsReply m -> notARequest(stream, m, out);
            case StreamMessage.Shard m -> notARequest(stream, m, out);
            case StreamMessage.Padding m -> notARequest(stream, m, out);
            case StreamMessage.Refused m -> notARequest(stream, m, out);
        }
    }

    /** Each sketch costs as much as the subtree has keys, so there are only so many; who gets none walks the tree. */
    private void sketch(long stream, GetSketch asked, long nowMillis, Effects<StateEffect> out) {
        PrefixTree tree = catalogue.tree(asked.tree());
        int keys = tree.sizeAt(asked.prefix());
        if (!sketches.allows(keys, nowMillis)) {
            out.add(new Refused(keys > SketchAllowance.MAX_KEYS ? "sketch-too-large" : "sketches-too-often"));
            refuse(stream, asked.request(), Refusal.NOT_HELD, out);
            return;
        }
        Sketch sketch = Sketch.of(
                asked.key(), asked.first(), asked.cells(), element -> tree.forEachStart(asked.prefix(), element));
        reply(stream, new SketchReply(asked.request(), keys, sketch), out);
    }

    private StreamMessage ringPart(StreamMessage.GetRing asked) {
        int from = asked.part() * StreamCodec.RING_PART_BYTES;
        return catalogue
                .rings()
                .get(asked.root())
                .filter(ring -> from <= ring.length)
                .<StreamMessage>map(ring -> new StreamMessage.RingPart(
                        asked.request(),
                        Arrays.copyOfRange(ring, from, Math.min(ring.length, from + StreamCodec.RING_PART_BYTES))))
                .orElseGet(() -> new StreamMessage.Refused(asked.request(), Refusal.NOT_HELD));
    }

    private List<Bytes32> starting(Records records, List<Long> starts) {
        PrefixTree tree = catalogue.tree(records == Records.MANIFESTS ? Tree.MANIFESTS : Tree.RECEIPTS);
        return starts.stream()
                .map(start -> tree.nodeAt(PrefixTree.prefixOf(start)))
                .flatMap(node -> node instanceof TreeNode.Bucket(List<Bytes32> keys) ? keys.stream() : Stream.empty())
                .limit(records.most())
                .toList();
    }

    private static void notARequest(long stream, StreamMessage message, Effects<StateEffect> out) {
        out.add(new Refused("not-a-request"));
        refuse(stream, message.request(), Refusal.NOT_UNDERSTOOD, out);
    }

    private void have(long stream, StreamMessage.GetHave asked, Effects<StateEffect> out) {
        Bytes32 capsuleId = privately.capsuleOf(asked.capsuleId());
        Bytes32 name = catalogue
                .access()
                .open(asked.capsuleId())
                .map(AccessTable.Opened::alias)
                .orElse(capsuleId);
        heldOrPartial(capsuleId)
                .ifPresentOrElse(
                        layout -> reply(stream, swarms.answer(stream, asked, capsuleId, name, layout, out), out),
                        () -> refuse(stream, asked.request(), Refusal.NOT_HELD, out));
    }

    private void shard(long stream, GetShard asked, long nowMillis, Effects<StateEffect> out) {
        Bytes32 capsuleId = privately.capsuleOf(asked.capsuleId());
        int generation = asked.generation();
        Optional<List<Bytes32>> partialPath =
                swarms.partialCopy(capsuleId).flatMap(copy -> copy.serve(generation, asked.shard()));
        Optional<ShardLayout> layout = (partialPath.isPresent() ? heldOrPartial(capsuleId) : held(capsuleId))
                .filter(held -> generation < held.generations() && asked.shard() < held.shardsOf(generation));
        if (layout.isEmpty()) {
            refuse(stream, asked.request(), Refusal.NOT_HELD, out);
            return;
        }
        if (!swarms.servesShard(stream, capsuleId, generation)) {
            refuse(stream, asked.request(), Refusal.BUSY, out);
            out.add(new Counted(Happening.SHARD_DECLINED, 1));
            return;
        }
        if (partialPath.isEmpty()) {
            if (!catalogue.isPrivate(capsuleId)) {
                servedThisCycle.add(capsuleId);
            }
            uploadedBytes.merge(capsuleId, (long) layout.get().shardLength(generation, asked.shard()), Long::sum);
            catalogue.leases().served(capsuleId, nowMillis);
        }
        out.add(new ServeShard(
                stream, asked.request(), capsuleId, layout.get(), generation, asked.shard(), partialPath));
        out.add(new Counted(Happening.SHARD_SERVED, 1));
    }

    private void index(long stream, StreamMessage.GetIndex asked, long nowMillis, Effects<StateEffect> out) {
        Bytes32 capsuleId = privately.capsuleOf(asked.capsuleId());
        Optional<ShardLayout> layout = held(capsuleId).filter(held -> asked.page() < IndexPage.count(held));
        if (layout.isEmpty()) {
            refuse(stream, asked.request(), Refusal.NOT_HELD, out);
            return;
        }
        catalogue.leases().served(capsuleId, nowMillis);
        out.add(new StateEffect.ServeIndex(stream, asked.request(), capsuleId, layout.get(), asked.page()));
    }

    private Optional<ShardLayout> heldOrPartial(Bytes32 capsuleId) {
        return held(capsuleId).or(() -> swarms.partialCopy(capsuleId).map(PartialCopy::layout));
    }

    /** How a capsule lies, if it is held. */
    private Optional<ShardLayout> held(Bytes32 capsuleId) {
        return Optional.ofNullable(catalogue.manifest(capsuleId))
                .filter(stored -> catalogue.serves(capsuleId))
                .map(stored -> stored.manifest().description().layout());
    }

    private List<byte[]> records(Records records, List<Bytes32> ids) {
        return switch (records) {
            case MANIFESTS ->
                Stream.concat(
                                ids.stream()
                                        .map(catalogue.manifests()::get)
                                        .filter(Objects::nonNull)
                                        .map(Tables.StoredManifest::manifest),
                                ids.stream().limit(1).flatMap(token -> privately.manifests(token).stream()))
                        .limit(Records.MANIFESTS.most())
                        .map(Manifest::encode)
                        .toList();
            case RECEIPTS ->
                ids.stream()
                        .map(catalogue.receipts()::get)
                        .filter(Objects::nonNull)
                        .map(ReceiptFacts::encoded)
                        .toList();
            case HOLDERS ->
                ids.stream()
                        .flatMap(id -> oneHolder(id).stream())
                        .map(Holder::encode)
                        .toList();
        };
    }

    /** The asker finds the receipts that do not fit when it compares the receipts trees. */
    private StreamMessage companions(StreamMessage.GetCompanions asked) {
        List<byte[]> receipts = new ArrayList<>();
        int bytes = 0;
        for (Bytes32 capsuleId : asked.capsuleIds()) {
            for (ReceiptFacts receipt : catalogue.receipts().requiredOf(capsuleId)) {
                if (catalogue.tree(Tree.RECEIPTS).contains(receipt.id())
                        && receipts.size() < StreamCodec.MAX_COMPANION_RECEIPTS
                        && bytes + receipt.encoded().length <= StreamCodec.MAX_COMPANION_RECEIPT_BYTES) {
                    receipts.add(receipt.encoded());
                    bytes += receipt.encoded().length;
                }
            }
        }
        return new StreamMessage.Companions(asked.request(), records(Records.HOLDERS, asked.capsuleIds()), receipts);
    }

    /** Prefers an offer to a withdrawal, and the publisher to other holders. */
    private Optional<Holder> oneHolder(Bytes32 capsuleId) {
        Tables.StoredManifest stored = catalogue.manifests().get(capsuleId);
        if (stored == null) {
            return Optional.empty();
        }
        NodeId publisher = stored.manifest().description().publisher();
        return catalogue.holders().of(capsuleId).stream()
                .max(Comparator.comparing((Holder record) -> !record.isWithdrawal())
                        .thenComparing(record -> record.holder().equals(publisher))
                        .thenComparingLong(Holder::untilCycle));
    }

    private List<byte[]> about(Records records, Bytes32 capsuleId) {
        return switch (records) {
            case HOLDERS ->
                catalogue.holders().of(capsuleId).stream()
                        .limit(Records.HOLDERS.most())
                        .map(Holder::encode)
                        .toList();
            case RECEIPTS ->
                Stream.concat(catalogue.receiptsForOthers(capsuleId), privately.receipts(capsuleId))
                        .limit(Records.RECEIPTS.most())
                        .toList();
            case MANIFESTS -> List.of();
        };
    }

    /** Returns how much of a held capsule this node has served. The count of the least recently served capsule may be forgotten. */
    public long uploadedBytes(Bytes32 capsuleId) {
        return uploadedBytes.getOrDefault(capsuleId, 0L);
    }

    /** Public capsules of which a shard was served since the last call. */
    public Set<Bytes32> takeServed() {
        Set<Bytes32> served = Set.copyOf(servedThisCycle);
        servedThisCycle.clear();
        return served;
    }

    private static void reply(long stream, StreamMessage message, Effects<StateEffect> out) {
        out.add(new ServeReply(stream, StreamCodec.encode(message)));
    }

    private static void refuse(long stream, int request, Refusal refusal, Effects<StateEffect> out) {
        reply(stream, new StreamMessage.Refused(request, refusal), out);
    }
}
