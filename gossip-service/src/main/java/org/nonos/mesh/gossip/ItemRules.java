package org.nonos.mesh.gossip;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.nonos.mesh.proof.attached.ProvedCapsule;
import org.nonos.mesh.proof.budget.VerificationCost;
import org.nonos.mesh.proof.receipt.Receipt;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.topology.LinkState;
import org.nonos.mesh.protocol.topology.RollEntry;
import org.nonos.mesh.protocol.trust.Evidence;
import org.nonos.mesh.protocol.trust.RingRecord;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * All that gossip does differently for one kind of item. To add a kind: name it in {@link GossipKind}, with its number, lane,
 * spreading and recipient; the compiler then asks for its rules in {@link #rulesOf}. Metrics, limits and the subscription follow
 * by themselves.
 *
 * @param verifier makes what verifies it; empty where this node cannot
 * @param costUnits what the verification of these bytes is expected to cost; 0 for signatures, which cost next to nothing
 * @param worth what a good or a bad one says of who brought it
 * @param shown whether the operator's page tells of each
 * @param key by which a valid one is kept; empty for what everybody keeps
 */
record ItemRules(
        Function<Means, Optional<ItemVerifier>> verifier,
        ToIntFunction<byte[]> costUnits,
        Worth worth,
        boolean shown,
        Function<byte[], Optional<Bytes32>> key) {

    ItemRules(
            Function<Means, Optional<ItemVerifier>> verifier,
            ToIntFunction<byte[]> costUnits,
            Worth worth,
            boolean shown) {
        this(verifier, costUnits, worth, shown, _ -> Optional.empty());
    }

    /** What verifiers are made of. */
    record Means(Optional<ItemVerifiers.Proofs> proofs, ProofCycles cycles) {}

    /** What an item says of a node. */
    enum Worth {
        /** Anyone can sign. */
        SIGNATURE,
        /** A false one is made on purpose; a good one says nothing of who brought it. */
        PROOF,
        /** As a proof, and a good one speaks for its prover. */
        CREDITED_PROOF
    }

    private static final Map<GossipKind, ItemRules> ALL = new EnumMap<>(GossipKind.class);

    static {
        for (GossipKind kind : GossipKind.values()) {
            ALL.put(kind, rulesOf(kind));
        }
    }

    static ItemRules of(GossipKind kind) {
        return Objects.requireNonNull(ALL.get(kind));
    }

    private static ItemRules rulesOf(GossipKind kind) {
        return switch (kind) {
            case RECEIPT ->
                new ItemRules(
                                means -> means.proofs()
                                        .map(proofs -> new ReceiptItems(proofs.receipts(), means.cycles())),
                                VerificationCost::ofReceipt,
                                Worth.CREDITED_PROOF,
                                true)
                        .keptBy(
                                Receipt::decode,
                                receipt -> receipt.attestation().capsule());
            case SLASHING ->
                new ItemRules(
                        means -> means.proofs().map(proofs -> new SlashingItems(proofs.slashing(), means.cycles())),
                        VerificationCost::ofSlashing,
                        Worth.PROOF,
                        false);
            case ATTACHED_PROOF ->
                new ItemRules(
                                means -> Optional.of(new AttachedProofItems(means.cycles())),
                                _ -> VerificationCost.ATTACHED_PROOF_UNITS,
                                Worth.PROOF,
                                true)
                        .keptBy(ProvedCapsule::decode, item -> item.manifest().capsuleId());
            case MANIFEST ->
                signed(Manifest::decode, manifest -> manifest.description().publisher())
                        .onPage()
                        .keptBy(Manifest::decode, Manifest::capsuleId);
            case HOLDER ->
                signed(Holder::decode, Holder::holder, (holder, now) -> holder.untilCycle() >= now.cycle())
                        .keptBy(Holder::decode, Holder::capsuleId);
            case EVIDENCE -> signed(Evidence::decode, evidence -> evidence.key().issuer());
            // Whether its members are known and in standing is each node's own view, and the trust layer's matter.
            case RING -> signed(RingRecord::decode, record -> record.statement().proposer());
            case LINK_STATE ->
                signed(LinkState::decode, LinkState::issuer, (state, now) -> state.isFresh(now.millis()));
            case ROLL_LINE -> signed(RollEntry::decode, RollEntry::node, (line, now) -> line.isCurrent(now.millis()));
            case OPERATOR_EVENT ->
                signed(OperatorEvent::decode, OperatorEvent::issuer).onPage();
        };
    }

    boolean isProof() {
        return worth != Worth.SIGNATURE;
    }

    private ItemRules onPage() {
        return new ItemRules(verifier, costUnits, worth, true, key);
    }

    private <T> ItemRules keptBy(Function<byte[], Decoded<T>> decoder, Function<T, Bytes32> keyOf) {
        return new ItemRules(
                verifier,
                costUnits,
                worth,
                shown,
                payload -> decoder.apply(payload).asOptional().map(keyOf));
    }

    /** When an item is judged. */
    private record Now(long millis, long cycle) {}

    private static <T> ItemRules signed(Function<byte[], Decoded<T>> decoder, Function<T, NodeId> origin) {
        return signed(decoder, origin, (_, _) -> true);
    }

    /** A record that is well signed but out of date goes no further, and nobody is blamed: clocks differ. */
    private static <T> ItemRules signed(
            Function<byte[], Decoded<T>> decoder, Function<T, NodeId> origin, BiPredicate<T, Now> current) {
        return new ItemRules(
                means -> Optional.of((payload, nowMillis) -> switch (decoder.apply(payload)) {
                    case Decoded.Ok<T>(T value) ->
                        current.test(value, new Now(nowMillis, means.cycles().cycleAt(nowMillis)))
                                ? ItemVerdict.valid(origin.apply(value))
                                : new ItemVerdict.Undecided("out-of-date");
                    case Decoded.Refused<T>(String code, String _) -> ItemVerdict.refused(code);
                }),
                payload -> 0,
                Worth.SIGNATURE,
                false);
    }
}
