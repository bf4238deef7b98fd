package org.nonos.mesh.apps.releases.follow;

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
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.protocol.retry.Backoff;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutDriver;
import org.nonos.mesh.rollout.RolloutFailure;
import org.nonos.mesh.rollout.RolloutState;
import org.nonos.mesh.rollout.writer.FollowSpec;
import org.nonos.mesh.zone.ZoneAddress;

/**
 * Decides whether a release meets the requirement of a site, a seed or a folder. That requirement names either proofs or a policy of
 * approvals. A listed follow also carries the label's approvals if it does not require them.
 */
final class ReleaseJudge implements ApprovalGate.Host {

    static final RowFormat<ApprovalLedger> FORMAT = new RowFormat<>(
            (ledger, out) -> out.bytes(ledger.encode()),
            in -> RowFormat.stored(ApprovalLedger.decode(in.bytes(in.remaining()))));

    private static final Backoff RETRIES = new Backoff(Intervals.SECOND, 20 * Intervals.MINUTE);

    private final LabelFollow follow;
    private final FollowParts parts;
    private final CapsuleHost host;
    private final FollowSpec spec;
    private final RolloutDriver driver;
    private final FollowCopies copies;
    private final Optional<ApprovalGate> gate;
    private volatile ApprovalLedger ledger;

    // Only the thread that calls advance uses these fields.
    private Optional<Bytes32> lastCompanion = Optional.empty();
    private long retryMillis;
    private long offerAtMillis = Long.MIN_VALUE;

    ReleaseJudge(LabelFollow follow, ApprovalLedger stored) {
        this.follow = follow;
        this.parts = follow.parts;
        this.host = follow.host;
        this.spec = follow.spec;
        this.driver = follow.driver;
        this.copies = follow.copies;
        this.ledger = stored;
        this.gate = PolicyName.of(spec.terms().required())
                .map(it -> new ApprovalGate(it, spec.name().label(), stored, this));
    }

    ApprovalLedger ledger() {
        return ledger;
    }

    void requireProof(Bytes32 capsule) {
        if (gate.isEmpty() && !spec.terms().required().isEmpty()) {
            host.requireProof(spec, capsule);
        }
    }

    /** Returns when the release's approvals expire, or 0 if none are required. */
    long admit(Release release) {
        requireProof(release.capsule());
        return requireApprovals(release);
    }

    private long requireApprovals(Release release) {
        try {
            return gate.map(it -> it.admit(release, parts.context().nowMillis()))
                    .orElse(0L);
        } catch (ApprovalRefusal e) {
            RolloutFailure refusal = refusal(e.clause());
            throw gate.orElseThrow().isUnderFormerPolicy(release)
                            && state().wanted().filter(release::isSame).isEmpty()
                            && state().running().filter(release::isSame).isEmpty()
                    ? RolloutFailure.obsolete(refusal.sentence())
                    : refusal;
        }
    }

    /** Returns nothing unless approvals are required. This call does not block. */
    Optional<ApprovalGate.Standing> standing() {
        return gate.map(ApprovalGate::standing);
    }

    /** Judges a release to which the follow is about to switch. */
    long admitNext(Release release) {
        if (gate.isEmpty()) {
            ledger.beforeUncheckedSwitch().ifPresent(this::store);
        }
        return admit(release);
    }

    /** Judges a release together with the node's copy of it, and returns nothing if there is no copy. */
    Optional<Release.Details> admitCopy(Release release) {
        long approvedUntilMillis = requireApprovals(release);
        Optional<Release.Details> details = host.describeCopy(release.capsule());
        details.ifPresent(_ -> requireProof(release.capsule()));
        return details.map(it -> new Release.Details(
                it.series(),
                it.version(),
                spec.terms().serves() ? host.kindOf(spec, release.capsule()) : "",
                approvedUntilMillis));
    }

    /** Judges a release that still waits, and whose assets a visitor needs. Any thread may call this method. */
    void admitAhead(Release release) {
        requireProof(release.capsule());
        try {
            gate.ifPresent(it -> it.check(release, parts.context().nowMillis()));
        } catch (ApprovalRefusal e) {
            throw refusal(e.clause());
        }
    }

    /** Judges a capsule that the follow has run before. The approvals under which it ran still count. */
    void admitPrevious(Bytes32 capsule) {
        requireProof(capsule);
        if (gate.filter(it -> !it.hasAccepted(capsule)).isPresent()) {
            throw refusal("the release has not been approved here");
        }
    }

    /** Learns the approvals that the last lookup has shown. Any thread may call this method. */
    void catchUp() {
        gate.ifPresent(ApprovalGate::catchUp);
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
            retryMillis = RETRIES.after(retryMillis);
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
     * Judges a candidate before it is fetched. A publisher who waits for a copy announces the companion first, so a
     * seed can refuse an unapproved release although the zone names neither yet.
     */
    void admitCandidate(Bytes32 capsule) {
        if (spec.terms().required().isEmpty()) {
            return;
        }
        ReleaseContent content = describe(capsule);
        if (Companion.isPlausible(content)) {
            gate.ifPresent(it -> refusing(() -> it.preview(capsule)));
            return;
        }
        Optional<Release> named =
                state().releases().filter(it -> it.capsule().equals(capsule)).findFirst();
        if (gate.isPresent()
                && copies.candidates().stream()
                        .limit(FollowCopies.MAX_UNNAMED)
                        .noneMatch(it -> approves(it, content))) {
            admit(named.orElseThrow(() -> refusal("no approvals were announced for it")));
        }
        requireProof(capsule);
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
            throw follow.failureOf(e);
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
                spec,
                companion,
                Optional.empty(),
                () -> !driver.isClosed()
                        && (copies.companion().equals(Optional.of(companion))
                                || copies.candidates().contains(companion)));
    }

    /** The driver's lock keeps a follow that was given again from overwriting its successor's ledger. */
    @Override
    public void store(ApprovalLedger next) {
        writing(() -> driver.unlessClosed(() -> follow.storeLedger(next)));
        ledger = next;
    }

    private static void writing(BooleanSupplier change) {
        try {
            if (!change.getAsBoolean()) {
                throw new RolloutFailure(
                        RolloutFailure.Kind.TRANSIENT,
                        ErrorCodes.FOLLOW_BLOCKED,
                        "The follow is starting or has ended.");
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
