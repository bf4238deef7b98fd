package org.nonos.mesh.gateway.follow;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.approval.ApprovalGate;
import org.nonos.mesh.approval.ApprovalLedger;
import org.nonos.mesh.approval.ApprovalRefusal;
import org.nonos.mesh.approval.Companion;
import org.nonos.mesh.approval.PolicyName;
import org.nonos.mesh.approval.ReleaseContent;
import org.nonos.mesh.gateway.zone.Intervals;
import org.nonos.mesh.gateway.zone.ZoneFailure;
import org.nonos.mesh.gateway.zone.store.RowFormat;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.rollout.Release;
import org.nonos.mesh.zone.rollout.RolloutDriver;
import org.nonos.mesh.zone.rollout.RolloutFailure;
import org.nonos.mesh.zone.rollout.RolloutState;

/** Applies the {@link ApprovalGate} of a site or seed. A listed follow also carries the label's approvals if it does not require them. */
final class FollowApprovals implements ApprovalGate.Host {

    static final RowFormat<ApprovalLedger> FORMAT = new RowFormat<>(
            (ledger, out) -> out.bytes(ledger.encode()),
            in -> RowFormat.stored(ApprovalLedger.decode(in.bytes(in.remaining()))));

    private static final long MAX_PAUSE_MILLIS = 20 * Intervals.MINUTE;

    private final FollowParts parts;
    private final CapsuleHost host;
    private final FollowSpec spec;
    private final RolloutDriver driver;
    private final FollowCopies copies;
    private final Optional<ApprovalGate> gate;

    // Only the thread that calls advance uses these fields.
    private Optional<Bytes32> lastCompanion = Optional.empty();
    private long retryMillis;
    private long offerAtMillis = Long.MIN_VALUE;

    FollowApprovals(FollowParts parts, FollowSpec spec, RolloutDriver driver, FollowCopies copies) {
        this.parts = parts;
        this.host = parts.host();
        this.spec = spec;
        this.driver = driver;
        this.copies = copies;
        this.gate = PolicyName.of(spec.terms().required())
                .map(it -> new ApprovalGate(it, spec.name().label(), stored(), this));
    }

    private ApprovalLedger stored() {
        return parts.ledgers().get(FollowRow.key(spec.name())).orElse(ApprovalLedger.EMPTY);
    }

    /** Returns the follow with the requirement that the host checks, which is only that of attached proofs. */
    FollowSpec forHost() {
        return gate.isPresent() ? spec.requiring(List.of()) : spec;
    }

    /** Returns when the release's approvals expire, or 0 if none are required. */
    long admit(Release release) {
        return refusing(() ->
                gate.map(it -> it.admit(release, parts.context().nowMillis())).orElse(0L));
    }

    /** Does the same for a release to which the follow is about to switch. */
    long admitNext(Release release) {
        if (gate.isEmpty()) {
            stored().beforeUncheckedSwitch().ifPresent(this::store);
        }
        return admit(release);
    }

    /** Fetches the label's present companion, and returns the milliseconds until it should be called again if no lookup comes. */
    long advance() {
        Optional<Bytes32> companion = copies.companion();
        if (!companion.equals(lastCompanion)) {
            lastCompanion = companion;
            retryMillis = 0;
            offerAtMillis = Long.MIN_VALUE;
        }
        if (companion.isEmpty()) {
            return Intervals.DAY;
        }
        try {
            if (gate.flatMap(ApprovalGate::catchUp).isEmpty() && spec.terms().listed()) {
                offer(companion.get());
            }
            return Intervals.MINUTE;
        } catch (RolloutFailure _) {
            // A release that needs the companion meets the same failure, and reports it.
            retryMillis = Math.clamp(2 * retryMillis, Intervals.SECOND, MAX_PAUSE_MILLIS);
            return retryMillis;
        }
    }

    /** The offer is repeated after a suspension, which ends it, and once an hour in case the copy was lost. */
    private void offer(Bytes32 companion) {
        long nowMillis = parts.context().steadyMillis();
        if (driver.status().suspended().isPresent()) {
            offerAtMillis = Long.MIN_VALUE;
        } else if (nowMillis >= offerAtMillis && Companion.isPlausible(describe(companion))) {
            fetch(companion);
            offerAtMillis = nowMillis + Intervals.HOUR;
        }
    }

    /**
     * Returns the follow under which the host may fetch a candidate. A publisher who waits for a copy announces the companion first, so a
     * seed can refuse an unapproved release although the zone names neither yet.
     */
    FollowSpec admitCandidate(Bytes32 capsule) {
        if (spec.terms().required().isEmpty()) {
            return spec;
        }
        ReleaseContent content = describe(capsule);
        if (Companion.isPlausible(content)) {
            gate.ifPresent(it -> refusing(() -> it.preview(capsule)));
            return spec.requiring(List.of());
        }
        Optional<Release> named =
                state().releases().filter(it -> it.capsule().equals(capsule)).findFirst();
        if (gate.isPresent()
                && copies.candidates().stream()
                        .limit(FollowCopies.MAX_UNNAMED)
                        .noneMatch(it -> approves(it, content))) {
            admit(named.orElseThrow(() -> refusal("no approvals were announced for it")));
        }
        return forHost();
    }

    private boolean approves(Bytes32 candidate, ReleaseContent content) {
        try {
            return gate.orElseThrow().preview(candidate).equals(content);
        } catch (ApprovalRefusal _) {
            return false;
        }
    }

    @Override
    public RolloutState state() {
        return driver.status().state();
    }

    @Override
    public ZoneAddress zone() {
        try {
            return parts.labels().address(spec).orElseThrow(RolloutFailure::unconfirmed);
        } catch (ZoneFailure e) {
            throw NodeFollow.ofLookup(e);
        }
    }

    @Override
    public ReleaseContent describe(Bytes32 capsule) {
        return host.describe(spec, capsule);
    }

    @Override
    public byte[] read(Bytes32 companion) {
        fetch(companion);
        return host.read(companion, Companion.MAX_BYTES);
    }

    private void fetch(Bytes32 companion) {
        writing(copies::commit);
        host.fetch(
                spec.requiring(List.of()),
                companion,
                Optional.empty(),
                () -> !driver.isClosed()
                        && (copies.companion().equals(Optional.of(companion))
                                || copies.candidates().contains(companion)));
    }

    /** The driver's lock keeps a follow that was given again from overwriting its successor's ledger. */
    @Override
    public void store(ApprovalLedger ledger) {
        writing(() -> driver.unlessClosed(() -> parts.ledgers().put(FollowRow.key(spec.name()), ledger)));
    }

    private static void writing(BooleanSupplier change) {
        try {
            if (!change.getAsBoolean()) {
                throw new RolloutFailure(
                        RolloutFailure.Kind.TRANSIENT, ErrorCodes.CONFLICT, "The follow is starting or has ended.");
            }
        } catch (ZoneFailure e) {
            throw new RolloutFailure(RolloutFailure.Kind.TRANSIENT, ErrorCodes.RESOURCE_EXHAUSTED, e.sentence());
        }
    }

    private static <T> T refusing(Supplier<T> check) {
        try {
            return check.get();
        } catch (ApprovalRefusal e) {
            throw refusal(e.clause());
        }
    }

    private static RolloutFailure refusal(String clause) {
        return new RolloutFailure(
                RolloutFailure.Kind.REFUSED, ErrorCodes.PROOF_REQUIRED, "The requirement is not met: " + clause + ".");
    }
}
