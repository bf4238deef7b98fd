package org.nonos.mesh.state.service.receipt;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.nonos.mesh.kit.local.LayerRefusal;
import org.nonos.mesh.local.state.MadeReceipt;
import org.nonos.mesh.local.state.ReceiptVerdict;
import org.nonos.mesh.local.state.ReceiptView;
import org.nonos.mesh.proof.ReceiptKind;
import org.nonos.mesh.proof.receipt.HostRun;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.CapsuleInfo;
import org.nonos.mesh.state.api.RootsInfo;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.receipt.ReceiptChecker;
import org.nonos.mesh.state.receipt.ReceiptFacts;
import org.nonos.mesh.state.service.call.CoreCalls;
import org.nonos.mesh.state.service.call.StateViews;

/** Makes, checks and takes in receipts for the operator. Refusals are gRPC statuses with one sentence. */
public final class ReceiptHandler {

    private static final long NANOS_PER_MICRO = 1_000;

    private final ReceiptService receipts;
    private final CoreCalls core;
    private final NodeId self;
    private final LongSupplier millisToNextCycle;

    public ReceiptHandler(ReceiptService receipts, CoreCalls core, NodeId self, LongSupplier millisToNextCycle) {
        this.millisToNextCycle = millisToNextCycle;
        this.receipts = receipts;
        this.core = core;
        this.self = self;
    }

    public MadeReceipt make(Bytes32 capsuleId, String kindName, Naming naming) {
        ReceiptKind kind = Stream.of(ReceiptKind.values())
                .filter(known -> known != ReceiptKind.PROVED && known != ReceiptKind.HOST_RUN)
                .filter(known -> known.id().equals(kindName))
                .findFirst()
                .orElseThrow(() -> Status.INVALID_ARGUMENT
                        .withDescription("A receipt's kind must be executed, host-run, published, relayed or seeded.")
                        .asRuntimeException());
        CapsuleInfo capsule = requirePublic(capsuleId);
        long uploadedBytes = core.<Long>ask(ask -> new StateInput.AskUploaded(capsuleId, ask));
        new OwnDeeds(self, capsule, uploadedBytes).objectionTo(kind).ifPresent(objection -> {
            throw LayerRefusal.conflict(LayerRefusal.NOT_DONE, objection);
        });
        RootsInfo roots = core.ask(StateInput.AskRoots::new);
        // The manifest names its publisher anyway.
        Naming chosen = naming == Naming.USUAL && kind == ReceiptKind.PUBLISHED ? Naming.NAMED : naming;
        return make(() -> receipts.issue(kind, capsuleId, roots.roots().cycle(), roots.anchor(), chosen));
    }

    /** Names a capsule that begins with this node's statement of that cycle. */
    public record Evidence(Bytes32 capsuleId, long cycle) {}

    /** Attests a run of the host. A receipt with evidence names this node, as the evidence does. */
    public MadeReceipt makeHostRun(Bytes32 capsuleId, Optional<Evidence> evidence, Naming naming) {
        requirePublic(capsuleId);
        evidence.ifPresent(it -> requirePublic(it.capsuleId()));
        long now = core.ask(StateInput.AskRoots::new).roots().cycle();
        long cycle = evidence.map(Evidence::cycle).orElse(now);
        if (cycle > now || cycle + HostRun.LIFETIME_CYCLES <= now) {
            throw Status.INVALID_ARGUMENT
                    .withDescription("The evidence's statement is of cycle " + cycle
                            + ", but a receipt can now be made only for the cycles "
                            + Math.max(0, now - HostRun.LIFETIME_CYCLES + 1) + " to " + now
                            + ". Prove a new statement.")
                    .asRuntimeException();
        }
        return make(() -> receipts.issue(
                HostRun.wish(capsuleId, cycle, evidence.map(Evidence::capsuleId)),
                evidence.isPresent() ? Naming.NAMED : naming));
    }

    private CapsuleInfo requirePublic(Bytes32 capsuleId) {
        CapsuleInfo capsule = core.request(ask -> new StateInput.AskCapsule(capsuleId, ask));
        if (capsule.manifest().isPrivate()) {
            throw LayerRefusal.conflict(
                    LayerRefusal.CAPSULE_PRIVATE,
                    "The capsule is a private release, and a receipt would show its id to all nodes.");
        }
        return capsule;
    }

    private MadeReceipt make(Supplier<Optional<ReceiptFacts>> issue) {
        long began = System.nanoTime();
        ReceiptFacts made = prove(issue);
        long micros = (System.nanoTime() - began) / NANOS_PER_MICRO;
        ReceiptFacts kept = keep(made);
        return MadeReceipt.newBuilder()
                .setReceipt(StateViews.explained(kept))
                .setProvingMicros(micros)
                .build();
    }

    private ReceiptFacts keep(ReceiptFacts made) {
        try {
            return core.request(ask -> new StateInput.Attest(made, ask));
        } catch (StatusRuntimeException e) {
            if (made.prover().isEmpty()
                    && LayerRefusal.in(e)
                            .filter(it -> it.code().equals(LayerRefusal.LIMIT_REACHED))
                            .isPresent()) {
                throw notAnonymous("this node has no room for it until other nodes have taken its earlier ones");
            }
            throw e;
        }
    }

    private StatusRuntimeException notAnonymous(String reason) {
        int seconds = (int) Math.ceilDiv(millisToNextCycle.getAsLong(), 1_000);
        return new LayerRefusal(
                        LayerRefusal.NOT_ANONYMOUS,
                        "The receipt cannot be anonymous, because " + reason + ". Try again in " + seconds
                                + " s, or ask for a receipt that names this node with --named (anonymous=false over REST).",
                        seconds)
                .as(Status.RESOURCE_EXHAUSTED);
    }

    private ReceiptFacts prove(Supplier<Optional<ReceiptFacts>> issue) {
        try {
            return issue.get()
                    .orElseThrow(() -> LayerRefusal.conflict(
                            LayerRefusal.CANNOT_PROVE,
                            "This node cannot make receipts"
                                    + receipts.problem().map(why -> ": " + why).orElse(" yet.")));
        } catch (NotAnonymousException e) {
            throw notAnonymous(String.valueOf(e.getMessage()));
        } catch (Signer.SigningUnavailableException e) {
            throw Status.UNAVAILABLE
                    .withDescription("The gateway does not answer, so nothing can be signed; try again.")
                    .withCause(e)
                    .asRuntimeException();
        }
    }

    public ReceiptVerdict verify(byte[] encoded) {
        RootsInfo roots = core.ask(StateInput.AskRoots::new);
        long cycle = roots.roots().cycle();
        long began = System.nanoTime();
        ReceiptChecker.Checked checked = receipts.checker().check(encoded, cycle);
        if (checked.lacksRing()) {
            checked = ringOf(encoded)
                    .flatMap(receipts.rings()::checkerWith)
                    .map(it -> it.check(encoded, cycle))
                    .orElse(checked);
        }
        ReceiptVerdict.Builder verdict =
                ReceiptVerdict.newBuilder().setVerifyingMicros((System.nanoTime() - began) / NANOS_PER_MICRO);
        return switch (checked) {
            case ReceiptChecker.Checked.Bad(String code, boolean _) ->
                verdict.setReason(code).build();
            case ReceiptChecker.Checked.Good(ReceiptFacts receipt)
            when receipt.expiresCycle() < cycle -> verdict.setReason("expired").build();
            case ReceiptChecker.Checked.Good(ReceiptFacts receipt) ->
                verdict.setValid(true).setReceipt(StateViews.explained(receipt)).build();
        };
    }

    public ReceiptView bring(byte[] encoded) {
        return StateViews.explained(core.request(ask -> new StateInput.ImportReceipt(encoded, ask)));
    }

    /** A stored receipt with all that verifies it offline. */
    public byte[] export(Bytes32 id) {
        ReceiptFacts receipt = core.request(ask -> new StateInput.AskReceipt(id, ask));
        return receipts.rings()
                .export(receipt.encoded(), ringOf(receipt.encoded()))
                .orElseThrow(() -> LayerRefusal.conflict(
                        LayerRefusal.RING_MISSING,
                        "This node no longer has the receipt's ring or key; export it at another node."));
    }

    private Optional<byte[]> ringOf(byte[] receipt) {
        return receipts.rings()
                .rootIn(receipt)
                .flatMap(root -> receipts.rings()
                        .current(root)
                        .or(() -> core.<Optional<byte[]>>ask(ask -> new StateInput.AskRing(root, ask))));
    }
}
