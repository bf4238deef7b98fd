package org.nonos.mesh.state.reconcile;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.intake.RecordIntake;
import org.nonos.mesh.state.intake.RecordIntake.Result;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.message.StreamMessage.GetAbout;
import org.nonos.mesh.state.message.StreamMessage.GetRecords;
import org.nonos.mesh.state.message.StreamMessage.GetStarting;
import org.nonos.mesh.state.message.StreamMessage.Records;
import org.nonos.mesh.state.message.StreamMessage.RecordsReply;
import org.nonos.mesh.state.message.StreamMessage.Tree;
import org.nonos.mesh.state.receipt.ReceiptFacts;

/**
 * What a peer has and this node lacks, from being found to being stored. Each record is verified as it comes, receipts
 * together and at the peer's expense. A manifest so old that only an offer keeps it waits for its capsule's offers.
 */
final class MissingRecords {

    /** All holders are asked for of this many new capsules, one request each. Of the others, one holder is enough. */
    private static final int MOST_HOLDER_QUESTIONS = 32;

    private final NodeId peer;
    private final Catalogue catalogue;
    private final RecordIntake intake;
    private final ProofAllowance allowance;
    private final int most;
    private final Map<Records, Wanted> wanted = Map.of(Records.MANIFESTS, new Wanted(), Records.RECEIPTS, new Wanted());
    private final Deque<Bytes32> holdersWanted = new ArrayDeque<>();
    private final Set<Bytes32> oneHolderWanted = new LinkedHashSet<>();
    private final Map<Bytes32, Manifest> unoffered = new LinkedHashMap<>();
    private final MissingRings rings = new MissingRings();
    private int learned;

    /** By whole ids, as a walk finds them, or by their first bytes, as a sketch does. */
    private record Wanted(Set<Bytes32> ids, Set<Long> starts) {
        Wanted() {
            this(new LinkedHashSet<>(), new LinkedHashSet<>());
        }

        int size() {
            return ids.size() + starts.size();
        }
    }

    /** @param most how many records one reconciliation asks for */
    MissingRecords(NodeId peer, Catalogue catalogue, RecordIntake intake, ProofAllowance allowance, int most) {
        this.peer = peer;
        this.catalogue = catalogue;
        this.intake = intake;
        this.allowance = allowance;
        this.most = most;
    }

    void add(Tree tree, Bytes32 id) {
        if (!isEnough() && isMissing(tree, id.start())) {
            of(tree).ids().add(id);
        }
    }

    void add(Tree tree, long start) {
        if (!isEnough() && isMissing(tree, start)) {
            of(tree).starts().add(start);
        }
    }

    private Wanted of(Tree tree) {
        return wanted(tree == Tree.MANIFESTS ? Records.MANIFESTS : Records.RECEIPTS);
    }

    private Wanted wanted(Records records) {
        return wanted.getOrDefault(records, new Wanted());
    }

    private boolean isMissing(Tree tree, long start) {
        return !catalogue.knows(tree, start) && !intake.hasDeclined(start);
    }

    /** Then the next reconciliation finds the rest. */
    boolean isEnough() {
        return wanted.values().stream().mapToInt(Wanted::size).sum() >= most;
    }

    /** The next request for records of this kind; null when there is none. */
    @Nullable
    StreamMessage next(int request, Records records) {
        if (records == Records.HOLDERS) {
            if (!holdersWanted.isEmpty()) {
                return new GetAbout(request, records, holdersWanted.removeFirst());
            }
            return oneHolderWanted.isEmpty()
                    ? null
                    : new GetRecords(request, records, take(oneHolderWanted, records.most()));
        }
        Wanted missing = wanted(records);
        if (!rings.isEmpty() && (rings.isFull() || missing.size() == 0)) {
            return rings.next(request);
        }
        if (!missing.ids().isEmpty()) {
            return new GetRecords(request, records, take(missing.ids(), records.most()));
        }
        return missing.starts().isEmpty()
                ? null
                : new GetStarting(request, records, take(missing.starts(), records.most()));
    }

    private static <T> List<T> take(Set<T> from, int most) {
        List<T> taken = from.stream().limit(most).toList();
        taken.forEach(from::remove);
        return taken;
    }

    boolean hasReceipts() {
        return wanted(Records.RECEIPTS).size() > 0 || !rings.isEmpty();
    }

    /** The next reconciliation finds them again. */
    void leaveReceipts() {
        rings.clear();
        wanted(Records.RECEIPTS).ids().clear();
        wanted(Records.RECEIPTS).starts().clear();
    }

    /** Stores what is good; false when no honest peer gives this reply to the request. */
    boolean take(StreamMessage request, RecordsReply reply, long nowMillis, Effects<StateEffect> out) {
        if (!fits(request, reply)) {
            return false;
        }
        return switch (reply.records()) {
            case MANIFESTS -> reply.encoded().stream().allMatch(record -> takeManifest(record, out));
            case RECEIPTS -> takeReceipts(reply.encoded(), nowMillis, out);
            case HOLDERS -> {
                boolean honest = reply.encoded().stream().allMatch(record -> learn(intake.holder(record, out)));
                if (honest && request instanceof GetAbout(int _, Records _, Bytes32 capsuleId)) {
                    takeIfOffered(capsuleId, out);
                }
                yield honest;
            }
        };
    }

    private static boolean fits(StreamMessage request, RecordsReply reply) {
        return switch (request) {
            case GetRecords(int _, Records records, List<Bytes32> ids) ->
                records == reply.records() && reply.encoded().size() <= ids.size();
            case GetStarting(int _, Records records, List<Long> starts) ->
                records == reply.records() && reply.encoded().size() <= starts.size();
            case GetAbout(int _, Records records, Bytes32 _) -> records == reply.records();
            default -> false;
        };
    }

    private boolean takeManifest(byte[] record, Effects<StateEffect> out) {
        Decoded<Manifest> decoded = Manifest.decode(record);
        Result result = intake.manifest(decoded, out);
        decoded.asOptional().ifPresent(manifest -> wantHolders(manifest, result));
        return learn(result);
    }

    private void wantHolders(Manifest manifest, Result result) {
        Bytes32 capsuleId = manifest.capsuleId();
        if (result == Result.UNOFFERED) {
            holdersWanted.add(capsuleId);
            unoffered.put(capsuleId, manifest);
        } else if (result == Result.NEW) {
            intake.expectHolder(manifest);
            if (holdersWanted.size() < MOST_HOLDER_QUESTIONS) {
                holdersWanted.add(capsuleId);
            } else if (catalogue.holders().of(capsuleId).isEmpty()) {
                oneHolderWanted.add(capsuleId);
            }
        }
    }

    private void takeIfOffered(Bytes32 capsuleId, Effects<StateEffect> out) {
        Manifest manifest = unoffered.remove(capsuleId);
        if (manifest != null && intake.manifestWithOffers(manifest, out) == Result.NEW) {
            learned++;
        }
    }

    /** Until there is a false one. */
    private boolean takeReceipts(List<byte[]> encoded, long nowMillis, Effects<StateEffect> out) {
        for (List<byte[]> batch : ProofAllowance.batches(encoded)) {
            allowance.charge(peer, batch, nowMillis);
            List<Result> results = intake.receipts(batch, this::needsRing, out);
            results.forEach(this::learn);
            if (results.contains(Result.FALSE)) {
                allowance.fine(peer, batch, nowMillis);
                return false;
            }
        }
        return true;
    }

    private void needsRing(ReceiptFacts receipt) {
        catalogue.rings().rootIn(receipt).ifPresent(root -> rings.add(root, receipt));
    }

    /** The reply to a request for a ring; false when no honest peer gives it. */
    boolean takeRing(StreamMessage reply, long nowMillis, Effects<StateEffect> out) {
        return (reply instanceof StreamMessage.RingPart || reply instanceof StreamMessage.Refused)
                && rings.take(reply)
                        .map(ring -> verifyWith(ring, nowMillis, out))
                        .orElse(true);
    }

    private boolean verifyWith(MissingRings.Fetched ring, long nowMillis, Effects<StateEffect> out) {
        allowance.chargeRing(peer, ring.members(), nowMillis);
        allowance.charge(peer, ring.receipts(), nowMillis);
        List<Result> results = intake.receiptsWithRing(ring.receipts(), ring.members(), out);
        results.forEach(this::learn);
        if (results.isEmpty() || results.contains(Result.FALSE)) {
            allowance.fine(peer, ring.receipts(), nowMillis);
            return false;
        }
        if (results.contains(Result.NEW)) {
            ring.postponed().forEach(intake.declined()::forget);
        }
        return true;
    }

    /** Counts what is new; false if no honest peer would have sent it. */
    private boolean learn(Result result) {
        if (result == Result.NEW) {
            learned++;
        }
        return result != Result.FALSE;
    }

    int learned() {
        return learned;
    }
}
