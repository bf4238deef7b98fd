package org.nonos.mesh.state.intake;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.PatchName;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateEffect.Condition;
import org.nonos.mesh.state.api.StateEffect.Notify;
import org.nonos.mesh.state.api.StateEffect.Persist;
import org.nonos.mesh.state.api.StateEffect.Refused;
import org.nonos.mesh.state.api.StateEffect.Trouble;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.catalogue.Outcome;
import org.nonos.mesh.state.catalogue.Tables.StoredManifest;
import org.nonos.mesh.state.message.StreamMessage.Records;
import org.nonos.mesh.state.receipt.ReceiptChecker;
import org.nonos.mesh.state.receipt.ReceiptFacts;
import org.nonos.mesh.state.time.AnchorChain;
import org.nonos.mesh.state.time.TimeOfDay;

/**
 * Where records of others enter the public tables: each is verified, then stored, then the tree moves. It does not
 * matter which peer brought them. What this node's gossip layer has verified is not verified again.
 */
public final class RecordIntake {

    /** Up to this age, the trust layer alone decides which rings count. */
    private static final int TRUSTED_RING_CYCLES = 1_440;

    private final Catalogue catalogue;
    private final AnchorChain cycles;
    private final ReceiptChecker checker;
    private final TimeOfDay time;
    private final DeclinedRecords declined = new DeclinedRecords(DeclinedRecords.MOST);
    private final HolderlessCapsules holderless = new HolderlessCapsules();
    private final PrivateIntake privately;

    public RecordIntake(Catalogue catalogue, AnchorChain cycles, ReceiptChecker checker, TimeOfDay time) {
        this.catalogue = catalogue;
        this.cycles = cycles;
        this.checker = checker;
        this.time = time;
        this.privately = new PrivateIntake(catalogue, this, cycles, checker, time);
    }

    /** For records that this node has only because it reads. */
    public PrivateIntake privately() {
        return privately;
    }

    /** Returns the intake for the proofs that publishers attach. */
    public ProofIntake proofs() {
        return new ProofIntake(catalogue.proofs(), this);
    }

    /** What became of the bytes. */
    public enum Result {
        NEW,
        KNOWN,
        /** A manifest so old that only an offer of its capsule keeps it, and none is known. */
        UNOFFERED,
        /** Not taken, through no fault of who brought it. */
        LEFT,
        /** No honest node passes this on. */
        FALSE
    }

    /** A record of whichever kind; a receipt that has expired is left. */
    public Result any(Records kind, byte[] encoded, Effects<StateEffect> out) {
        return switch (kind) {
            case MANIFESTS -> manifest(encoded, out);
            case RECEIPTS -> receipt(encoded, false, out);
            case HOLDERS -> holder(encoded, out);
        };
    }

    public Result manifest(byte[] encoded, Effects<StateEffect> out) {
        return manifest(Manifest.decode(encoded), out);
    }

    /** Gossip brings a manifest to every node, so a follower can react to its event without standing out. */
    public Result gossipedManifest(byte[] encoded, Effects<StateEffect> out) {
        Decoded<Manifest> decoded = Manifest.decode(encoded);
        Result result = manifest(decoded, out);
        if (result == Result.NEW) {
            decoded.asOptional().ifPresent(this::expectHolder);
        }
        decoded.asOptional()
                .filter(it -> !it.isPrivate())
                .ifPresent(it ->
                        event("capsule-announced", it).ifPresent(event -> out.add(event.with(Notify.Trace.OPEN))));
        return result;
    }

    /** Notes a manifest that all nodes get, so that its holder record is asked for if it does not follow. */
    public void expectHolder(Manifest manifest) {
        if (catalogue.holders().of(manifest.capsuleId()).isEmpty()) {
            holderless.add(manifest.capsuleId(), time.steadyMillis());
        }
    }

    public HolderlessCapsules holderless() {
        return holderless;
    }

    public Result manifest(Decoded<Manifest> decoded, Effects<StateEffect> out) {
        return switch (decoded) {
            case Decoded.Refused<Manifest>(String code, String ignored) -> refuse(code, isFalse(code), out);
            case Decoded.Ok<Manifest>(Manifest manifest) -> manifest(manifest, out);
        };
    }

    /** One that is decoded, and so verified. */
    public Result manifest(Manifest manifest, Effects<StateEffect> out) {
        if (manifest.isPrivate()) {
            return refuse("manifest-private", false, out);
        }
        List<Write> writes = new ArrayList<>();
        Outcome outcome = catalogue.add(new StoredManifest(manifest, time.nowMillis()), cycles.current(), writes);
        out.add(new Condition(Trouble.MANIFESTS_FULL, catalogue.manifests().isFull()));
        if (outcome == Outcome.NEW) {
            out.add(new Persist(writes));
            event("capsule-learned", manifest).ifPresent(event -> out.add(event.with(Notify.Trace.OPEN)));
        } else if (outcome == Outcome.GIVES_WAY) {
            if (catalogue.manifest(manifest.capsuleId()) != null) {
                // Evicted at once, into the private table.
                out.add(new Persist(writes));
            }
            declined.add(manifest.capsuleId(), time.steadyMillis());
        }
        return outcome == Outcome.OVER ? Result.UNOFFERED : result(outcome, "manifest", out);
    }

    /** One that was unoffered, once its capsule's offers were asked for: if there is none, it is not asked for again. */
    public Result manifestWithOffers(Manifest manifest, Effects<StateEffect> out) {
        Result result = manifest(manifest, out);
        if (result == Result.UNOFFERED) {
            declined.add(manifest.capsuleId(), time.steadyMillis());
            return refuse("manifest-over", false, out);
        }
        return result;
    }

    /** Whether a record whose id begins so was here and was not kept. */
    public boolean hasDeclined(long start) {
        return declined.contains(start);
    }

    public DeclinedRecords declined() {
        return declined;
    }

    public Result receipt(byte[] encoded, boolean expiredToo, Effects<StateEffect> out) {
        if (isKnown(encoded)) {
            return Result.KNOWN;
        }
        return receipt(checker.check(encoded, cycles.current()), expiredToo, out);
    }

    /** Returns what verifies receipts together as of this cycle. Any thread may call that function. */
    public Function<List<byte[]>, List<ReceiptChecker.Checked>> receiptCheck() {
        long cycle = cycles.current();
        return encoded -> checker.checkAll(encoded, cycle);
    }

    /**
     * Takes receipts of one peer with the verdicts of {@link #receiptCheck}, and returns one result for each verdict. What is left is not
     * asked for again soon.
     *
     * @param resets is the value of {@link DeclinedRecords#resets} when the verification began
     * @param needsRing gets those that are so old that only an archive can have their ring
     */
    public List<Result> receipts(
            List<byte[]> encoded,
            List<ReceiptChecker.Checked> checked,
            long resets,
            Consumer<ReceiptFacts> needsRing,
            Effects<StateEffect> out) {
        List<Result> results = new ArrayList<>();
        for (int i = 0; i < checked.size(); i++) {
            Result result = receipt(checked.get(i), false, out);
            results.add(result);
            // A ring that has come during the verification may have overtaken the verdict.
            if (result == Result.LEFT && resets == declined.resets()) {
                boolean ringUnknown = checked.get(i).lacksRing();
                checker.reread(encoded.get(i)).asOptional().ifPresent(receipt -> {
                    declined.add(receipt.id(), time.steadyMillis());
                    if (ringUnknown && receipt.cycle() < cycles.current() - TRUSTED_RING_CYCLES) {
                        needsRing.accept(receipt);
                    }
                });
            }
        }
        return results;
    }

    /** Receipts with the members of their ring, both from a peer; no results if the members cannot be read. */
    public List<Result> receiptsWithRing(List<byte[]> encoded, byte[] members, Effects<StateEffect> out) {
        List<ReceiptChecker.Checked> all = checker.rings()
                .flatMap(rings -> rings.checkerWith(members))
                .map(it -> it.checkAll(encoded, cycles.current()))
                .orElse(List.of());
        List<Result> results = new ArrayList<>();
        for (ReceiptChecker.Checked checked : all) {
            results.add(receipt(checked, false, out));
            if (results.getLast() == Result.NEW
                    && checked instanceof ReceiptChecker.Checked.Good(ReceiptFacts receipt)) {
                catalogue.rings().keepFetched(receipt, members);
            }
        }
        return results;
    }

    /** A receipt whose proof this node's gossip layer has verified; that is not done again. */
    public Result verifiedReceipt(byte[] encoded, Effects<StateEffect> out) {
        return receipt(checker.recognise(encoded, cycles.current()), false, out);
    }

    private Result receipt(ReceiptChecker.Checked checked, boolean expiredToo, Effects<StateEffect> out) {
        return switch (checked) {
            case ReceiptChecker.Checked.Bad(String code, boolean misbehaviour) -> refuse(code, misbehaviour, out);
            case ReceiptChecker.Checked.Good(ReceiptFacts receipt) -> {
                boolean expired = receipt.expiresCycle() < cycles.current();
                boolean needed = expiredToo && catalogue.receipts().isRequired(receipt);
                if (!needed && (expired || !catalogue.keeps(receipt.capsuleId()))) {
                    yield refuse(expired ? "receipt-expired" : "kept-elsewhere", false, out);
                }
                yield receipt(receipt, out);
            }
        };
    }

    /** The same bytes were verified when they were stored; checking a proof costs milliseconds. */
    private boolean isKnown(byte[] encoded) {
        return checker.reread(encoded)
                .asOptional()
                .map(receipt -> catalogue.receipts().get(receipt.id()))
                .filter(stored -> Arrays.equals(stored.encoded(), encoded))
                .isPresent();
    }

    /**
     * A receipt of this node's own. If it has used the slot for another thing, which an older copy of its folder may have
     * forgotten, the receipt must not leave the node.
     */
    public Result ownReceipt(ReceiptFacts receipt, Effects<StateEffect> out) {
        return mayPublish(receipt) ? receipt(receipt, out) : refuse("own-slot-taken", false, out);
    }

    public boolean mayPublish(ReceiptFacts receipt) {
        return catalogue.receipts().rivalOf(receipt) == null;
    }

    /** A receipt that is verified already. */
    public Result receipt(ReceiptFacts receipt, Effects<StateEffect> out) {
        ReceiptFacts rival = catalogue.receipts().rivalOf(receipt);
        if (rival != null) {
            return rivals(rival, receipt, out);
        }
        Outcome outcome = catalogue.receipts().add(receipt, cycles.current());
        out.add(new Condition(Trouble.RECEIPTS_FULL, catalogue.receipts().isFull()));
        if (outcome == Outcome.NEW) {
            stored(receipt, out);
        }
        return result(outcome, "receipt", out);
    }

    /** Of two that one key made in one slot the lower id stays, whichever came first: so all nodes keep the same. */
    private Result rivals(ReceiptFacts rival, ReceiptFacts receipt, Effects<StateEffect> out) {
        if (catalogue.receipts().markDoubled(rival)) {
            checker.doubleSignal(rival.encoded(), receipt.encoded()).ifPresent(seen -> {
                out.add(new StateEffect.DoubleSignalled(seen.record(), seen.owner()));
                out.add(new Notify(
                        "double-signalled",
                        seen.owner()
                                .map(owner ->
                                        Map.of("node", owner.onionAddress().text()))
                                .orElse(Map.of()),
                        Notify.Trace.OPEN));
            });
        }
        if (rival.id().compareTo(receipt.id()) < 0) {
            return refuse("slot-taken", false, out);
        }
        catalogue.receipts().replace(rival, receipt, cycles.current());
        stored(receipt, out);
        return Result.NEW;
    }

    private void stored(ReceiptFacts receipt, Effects<StateEffect> out) {
        catalogue.rings().keepFor(receipt);
        out.add(new Notify(
                "receipt-verified",
                Map.of(
                        "receiptId", receipt.id().hex(),
                        "capsuleId", receipt.capsuleId().hex(),
                        "kind", receipt.kindName()),
                Notify.Trace.OPEN));
    }

    public Result holder(byte[] encoded, Effects<StateEffect> out) {
        return holder(Holder.decode(encoded), out);
    }

    public Result holder(Decoded<Holder> decoded, Effects<StateEffect> out) {
        return switch (decoded) {
            case Decoded.Refused<Holder>(String code, String ignored) -> refuse(code, isFalse(code), out);
            case Decoded.Ok<Holder>(Holder holder) -> {
                if (holder.untilCycle() < cycles.current()) {
                    yield refuse("holder-expired", false, out);
                }
                if (!catalogue.keeps(holder.capsuleId())
                        && !catalogue.manifests().contains(holder.capsuleId())) {
                    yield refuse("kept-elsewhere", false, out);
                }
                List<Write> writes = new ArrayList<>();
                Outcome outcome = catalogue.offer(holder, cycles.current(), writes);
                if (outcome == Outcome.NEW) {
                    out.add(new Persist(writes));
                    declined.forget(holder.capsuleId());
                    holderless.remove(holder.capsuleId());
                }
                yield result(outcome, "holder", out);
            }
        };
    }

    public static Map<String, String> about(Manifest manifest) {
        Bytes32 id = manifest.capsuleId();
        return Map.of(
                "capsuleId",
                id.hex(),
                "publisher",
                manifest.description().publisher().onionAddress().text(),
                "name",
                manifest.description().name(),
                "version",
                manifest.description().version(),
                "length",
                Long.toString(manifest.description().length()));
    }

    private static Result result(Outcome outcome, String record, Effects<StateEffect> out) {
        return switch (outcome) {
            case NEW -> Result.NEW;
            case KNOWN -> Result.KNOWN;
            case OVER -> refuse(record + "-over", false, out);
            case GIVES_WAY -> refuse(record + "-gives-way", false, out);
        };
    }

    static Result refuse(String code, boolean isFalse, Effects<StateEffect> out) {
        out.add(new Refused(code));
        return isFalse ? Result.FALSE : Result.LEFT;
    }

    /** A newer version of a format may come from an honest node; anything else that does not decode may not. */
    static boolean isFalse(String code) {
        return !code.equals("unknown-version");
    }

    /** Returns the event about a capsule. A patch has none, because its target's event tells of the release. */
    public static Optional<Notify> event(String type, Manifest manifest) {
        return PatchName.isPatch(manifest) ? Optional.empty() : Optional.of(new Notify(type, about(manifest)));
    }
}
