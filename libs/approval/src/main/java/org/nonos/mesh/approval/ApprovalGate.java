package org.nonos.mesh.approval;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutState;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.ZoneAddress;

/**
 * Decides for one follow which releases are approved. What it has verified is stored before it is used, so the running release needs
 * neither the zone nor the companion again. It is thread-safe, and holds no lock during a fetch.
 */
public final class ApprovalGate {

    /** Gives the gate its follow's state, network and disk. Calls block, and their exceptions pass through the gate. */
    public interface Host {

        RolloutState state();

        ZoneAddress zone();

        /** Finds a capsule's manifest, and fetches no content. */
        ReleaseContent describe(Bytes32 capsule);

        /** Fetches a companion whose manifest is plausible, and returns its bytes. */
        byte[] read(Bytes32 companion);

        /** Writes the ledger durably. */
        void store(ApprovalLedger ledger);
    }

    /**
     * Says what the follow has made of the label's approvals.
     *
     * @param companion holds the newest approvals that it has accepted or refused, and is zero if there are none
     * @param refusal is present if it has refused the approvals that the label carries now
     * @param policy is the newest policy that it has accepted, or else the required one
     * @param expiresAtMillis belongs to the newest accepted approvals, and is 0 if there are none
     */
    public record Standing(Bytes32 companion, Optional<String> refusal, Bytes32 policy, long expiresAtMillis) {}

    private record Rejection(RolloutState.Pointer companion, String clause) {}

    private final PolicyName required;
    private final Label label;
    private final Host host;
    private volatile ApprovalLedger ledger;

    /** A bad companion is fetched and verified only once. */
    private volatile Optional<Rejection> rejection = Optional.empty();

    public ApprovalGate(PolicyName required, Label label, ApprovalLedger stored, Host host) {
        this.required = required;
        this.label = label;
        this.ledger = stored;
        this.host = host;
    }

    /**
     * Verifies and stores the companion that the zone names now, and returns the reason if it is of no use. Call this after each lookup,
     * because a delayed release needs its approvals when the zone no longer names them.
     */
    public Optional<String> catchUp() {
        RolloutState.Seen seen = host.state().seen();
        if (seen.companion().isEmpty()) {
            return Optional.of("the label has no approvals; its publisher adds them with --approval");
        }
        RolloutState.Pointer companion = seen.companion().get();
        Optional<String> known =
                rejection.filter(it -> it.companion().equals(companion)).map(Rejection::clause);
        if (known.isPresent()
                || lineage(seen.zone())
                        .filter(it -> it.newest().companion().equals(companion.capsule()))
                        .isPresent()) {
            return known;
        }
        try {
            learn(open(companion.capsule()), seen.zone(), companion);
            return Optional.empty();
        } catch (ApprovalRefusal e) {
            rejection = Optional.of(new Rejection(companion, e.clause()));
            return Optional.of(e.clause());
        }
    }

    /** This call does not block. */
    public Standing standing() {
        RolloutState.Seen seen = host.state().seen();
        Optional<Lineage> known = lineage(seen.zone());
        Optional<Rejection> refused = rejection.filter(it -> seen.companion().equals(Optional.of(it.companion())));
        return new Standing(
                refused.map(it -> it.companion().capsule())
                        .or(() -> known.map(it -> it.newest().companion()))
                        .orElse(Bytes32.ZERO),
                refused.map(Rejection::clause),
                known.map(it -> it.policies().getLast()).orElse(required.id()),
                known.map(it -> it.newest().statement().expiresAtMillis()).orElse(0L));
    }

    private Approvals open(Bytes32 companion) {
        ApprovalRefusal.require(
                Companion.isPlausible(host.describe(companion)),
                "the label of the approvals names another kind of capsule");
        return ApprovalRefusal.valueOf(
                Companion.open(host.read(companion), host.zone()), "the capsule with the approvals");
    }

    private synchronized void learn(Approvals approvals, Bytes32 zone, RolloutState.Pointer companion) {
        Optional<Lineage> before = verify(approvals, zone);
        List<Bytes32> chain = approvals.chain().ids();
        Lineage.Entry entry =
                new Lineage.Entry(approvals.statement(), chain.size() - 1, companion.capsule(), companion.since());
        if (before.filter(it -> it.newest().equals(entry)).isEmpty()) {
            store(
                    before,
                    before.map(it -> it.followedBy(chain, entry, host.state()))
                            .orElseGet(() -> new Lineage(chain, List.of(entry), List.of())));
        }
    }

    /** Returns the lineage that the approvals continue. The operator may require a successor of it that the follow has not seen yet. */
    private Optional<Lineage> verify(Approvals approvals, Bytes32 zone) {
        List<Bytes32> chain = approvals.chain().ids();
        approvals.statement().requirePlace(zone, label);
        ApprovalRefusal.require(
                chain.contains(required.id()),
                "the approvals are under " + approvals.chain().newest().name() + ", but " + required
                        + " or a successor of it is required");
        Optional<Lineage> before = lineage(zone).or(() -> ledger.find(zone, label, chain::containsAll));
        before.ifPresent(it ->
                approvals.requireNotBefore(it.policies().getLast(), it.newest().statement()));
        approvals.verifiedAfter(Math.max(
                chain.indexOf(required.id()),
                before.map(it -> it.newest().policy()).orElse(0)));
        return before;
    }

    /**
     * Verifies a companion that the zone does not name yet, and returns what it approves. Nothing is stored.
     *
     * @throws ApprovalRefusal if the follow would refuse it
     */
    public ReleaseContent preview(Bytes32 companion) {
        Approvals approvals = open(companion);
        verify(approvals, host.state().seen().zone());
        return approvals.statement().content();
    }

    /**
     * Checks a release against its approvals, and returns when they expire. The running release stays approved whatever the zone or the
     * clock says later.
     *
     * @throws ApprovalRefusal if the release may not run
     */
    public long admit(Release release, long nowMillis) {
        RolloutState state = host.state();
        Optional<Lineage.Entry> accepted = acceptance(release.zone(), release.capsule())
                .filter(_ -> state.running().filter(release::isSame).isPresent());
        if (accepted.isPresent()) {
            return renewed(accepted.get().statement()).expiresAtMillis();
        }
        boolean ranLast =
                state.running().or(state::previous).filter(release::isSame).isPresent();
        Lineage.Entry entry = ranLast ? approvalOf(release, 0) : approvalOfNew(release, nowMillis);
        accept(release, entry);
        return entry.statement().expiresAtMillis();
    }

    /**
     * Checks a waiting release as {@link #admit} would, but does not record it as one that the follow has accepted.
     *
     * @throws ApprovalRefusal if the release may not run
     */
    public void check(Release release, long nowMillis) {
        approvalOfNew(release, nowMillis);
    }

    private Lineage.Entry approvalOfNew(Release release, long nowMillis) {
        // The approvals of a later release may replace this one's maintainers.
        catchUp();
        ApprovalRefusal.require(
                !isUnderFormerPolicy(release), "the maintainers who approved the release have been replaced");
        return approvalOf(release, nowMillis);
    }

    /** Returns whether the follow has seen a later policy than the one under which this release was approved. */
    public boolean isUnderFormerPolicy(Release release) {
        return inForce(release)
                .flatMap(entry -> lineage(release.zone())
                        .filter(it -> entry.policy() < it.newest().policy()))
                .isPresent();
    }

    private ReleaseStatement renewed(ReleaseStatement accepted) {
        return lineage(accepted.zone())
                .map(it -> it.newest().statement())
                .filter(it -> it.content().equals(accepted.content()))
                .orElse(accepted);
    }

    private Lineage.Entry approvalOf(Release release, long nowMillis) {
        ReleaseContent content = host.describe(release.capsule());
        return inForce(release)
                .filter(it -> it.statement().content().equals(content)
                        && nowMillis < it.statement().expiresAtMillis())
                .orElseGet(() -> {
                    catchUp().ifPresent(it -> {
                        throw new ApprovalRefusal(it);
                    });
                    Lineage.Entry entry = inForce(release)
                            .orElseThrow(() -> new ApprovalRefusal(
                                    "the label has moved on, and no approvals were seen while it named this release"));
                    entry.statement().requireContent(content);
                    ApprovalRefusal.require(
                            nowMillis < entry.statement().expiresAtMillis(),
                            "the approvals expired at "
                                    + ReleaseStatement.date(entry.statement().expiresAtMillis())
                                    + "; check this machine's clock, or have the publisher renew them with mesh approval request");
                    return entry;
                });
    }

    /** The caller's release may date from before the last lookup, so the state says when the label has last named it. */
    private Optional<Lineage.Entry> inForce(Release release) {
        RolloutState state = host.state();
        Release latest = state.releases().filter(release::isSame).findFirst().orElse(release);
        return underRequiredPolicy(release.zone(), it -> it.inForce(latest, state));
    }

    /** Returns whether the capsule has passed {@link #admit} here. A server may return to such a release by its own decision. */
    public boolean hasAccepted(Bytes32 capsule) {
        return acceptance(host.state().seen().zone(), capsule).isPresent();
    }

    private Optional<Lineage.Entry> acceptance(Bytes32 zone, Bytes32 capsule) {
        return underRequiredPolicy(zone, it -> it.acceptanceOf(capsule));
    }

    private Optional<Lineage.Entry> underRequiredPolicy(
            Bytes32 zone, Function<Lineage, Optional<Lineage.Entry>> choice) {
        return lineage(zone)
                .flatMap(it -> choice.apply(it)
                        .filter(entry -> entry.policy() >= it.policies().indexOf(required.id())));
    }

    private Optional<Lineage> lineage(Bytes32 zone) {
        return ledger.find(zone, label, it -> it.contains(required.id()));
    }

    private synchronized void accept(Release release, Lineage.Entry entry) {
        Optional<Lineage> before = lineage(release.zone());
        store(before, before.orElseThrow().accepting(release.capsule(), entry, host.state()));
    }

    private void store(Optional<Lineage> before, Lineage after) {
        if (!before.equals(Optional.of(after))) {
            ApprovalLedger next = ledger.replacing(before, after);
            host.store(next);
            ledger = next;
        }
    }
}
