package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.owner.OwnerWarning.Kind;
import org.nonos.mesh.apps.sharing.zone.remote.HeadAnswers;
import org.nonos.mesh.apps.sharing.zone.remote.HeadClient;
import org.nonos.mesh.apps.sharing.zone.remote.MirrorClient.Result;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.zone.ZoneHead;

/**
 * Decides one visit to an owned zone (docs/spec/mirrors.md, Placing a version). It does no IO: {@link OwnerVisit} carries out each
 * effect, and returns the result as the next input.
 *
 * <p>A visit follows a plan, which is a list of {@link Phase}s. A phase emits effects or is skipped, and an answer may replace the
 * rest of the plan. A visit after a change places the version, and only then tells the directories. Any other visit makes a spot
 * check if the zone is settled, and otherwise checks all mirrors and directories. Every visit ends with {@link #CLOSING}.
 */
final class OwnerCore {
    private static final int SPOT_CHECKS_PER_AUDIT = 8;

    /** A head that lasts this much longer leaves later spot checks the time to notice a renewal that a mirror has kept to itself. */
    private static final long AMPLE_LIFE_MILLIS = 14 * Intervals.DAY;

    /** Why a zone is visited. */
    enum Trigger {
        /** A command has just looked the zone up and changed it, and its user waits. */
        CHANGE,
        SCHEDULE
    }

    private enum Phase {
        CONNECT,
        SCRUB,
        CHOOSE_CHECK,
        SPOT_ASK,
        SPOT_AUDIT,
        SPOT_RENEW,
        SPOT_DELIVER,
        SPOT_PASS,
        UNSETTLE,
        SURVEY,
        LEARN,
        REDATE,
        RENEW,
        CHOOSE_AUDITS,
        AUDIT,
        RECORD_AUDITS,
        LIST_CANDIDATES,
        PLACE,
        COMMIT,
        RECORD_PLACEMENT,
        DEPOSIT_KEY,
        NAME_MIRRORS,
        MAINTAIN_PUBLISHED,
        ANNOUNCE_CHANGE,
        ANNOUNCE_LACKING,
        ASK_MOVED_ON,
        RECORD_CONFIRMATIONS,
        RECHECK_OTHERS,
        REPAIR,
        SETTLE,
        ABANDON,
        TIDY,
        JUDGE,
        NOTE_CHECK
    }

    private static final List<Phase> PLACING = List.of(
            Phase.LIST_CANDIDATES,
            Phase.PLACE,
            Phase.COMMIT,
            Phase.RECORD_PLACEMENT,
            Phase.DEPOSIT_KEY,
            Phase.NAME_MIRRORS);
    private static final List<Phase> CONFIRMING =
            List.of(Phase.ASK_MOVED_ON, Phase.RECORD_CONFIRMATIONS, Phase.RECHECK_OTHERS);
    private static final List<Phase> CHECKING = join(
            List.of(Phase.SURVEY, Phase.LEARN, Phase.REDATE, Phase.RENEW),
            List.of(Phase.CHOOSE_AUDITS, Phase.AUDIT, Phase.RECORD_AUDITS),
            PLACING,
            List.of(Phase.MAINTAIN_PUBLISHED, Phase.ANNOUNCE_LACKING),
            CONFIRMING);
    private static final List<Phase> CLOSING = List.of(Phase.COMMIT, Phase.TIDY, Phase.JUDGE, Phase.NOTE_CHECK);

    private static final List<Phase> CHANGE_VISIT =
            join(PLACING, List.of(Phase.COMMIT, Phase.UNSETTLE, Phase.ANNOUNCE_CHANGE), CONFIRMING);
    private static final List<Phase> SPOT_VISIT =
            List.of(Phase.SPOT_ASK, Phase.SPOT_AUDIT, Phase.SPOT_RENEW, Phase.SPOT_DELIVER, Phase.SPOT_PASS);
    private static final List<Phase> FULL_VISIT =
            join(List.of(Phase.UNSETTLE), CHECKING, List.of(Phase.REPAIR, Phase.SETTLE));

    private final Trigger trigger;
    private final NodeId self;
    private final int maxSelfHosted;
    private final RandomGenerator random;
    private final Deque<Phase> plan = new ArrayDeque<>(List.of(Phase.CONNECT));
    private final List<OwnerWarning> warnings = new ArrayList<>();
    private final AuditRound audits = new AuditRound();
    private final Announcement announcement = new Announcement();

    /** The phase whose effect is outstanding. */
    private Phase phase = Phase.CONNECT;

    private OwnerInput.@Nullable Connected mesh;
    private @Nullable SpotCheck spotCheck;
    private @Nullable HeadAnswers answers;
    private Optional<Placement> placement = Optional.empty();
    private int directories;
    private boolean closing;
    private boolean renews;
    private boolean renamed;
    private boolean recentlyChanged;
    private boolean askedOthers = true;

    /** This is false once anything is left to do. */
    private boolean complete = true;

    /** This is true if every mirror that answers has the version and the key. */
    private boolean placed;

    OwnerCore(Trigger trigger, NodeId self, int maxSelfHosted, RandomGenerator random) {
        this.trigger = trigger;
        this.self = self;
        this.maxSelfHosted = maxSelfHosted;
        this.random = random;
    }

    @SafeVarargs
    private static List<Phase> join(List<Phase>... parts) {
        List<Phase> all = new ArrayList<>();
        for (List<Phase> part : parts) {
            all.addAll(part);
        }
        return List.copyOf(all);
    }

    /** Takes the answer to the last effect, and returns the next effect. The first input is {@code Done}. */
    OwnerEffect step(OwnerInput input, ZoneFacts facts) {
        if (mesh == null && !facts.staged() && new VisitTiming(facts).mayBeForgotten()) {
            return new OwnerEffect.Forget();
        }
        apply(input, facts);
        while (!plan.isEmpty()) {
            phase = plan.remove();
            Optional<OwnerEffect> effect = decide(facts);
            if (effect.isPresent()) {
                return effect.get();
            }
        }
        return finish(facts);
    }

    private void follow(List<Phase> phases) {
        plan.clear();
        plan.addAll(phases);
        plan.addAll(CLOSING);
    }

    /** Skips to the closing phases. A failure in one of those skips only that phase. */
    private void abort(OwnerWarning cause) {
        warn(cause);
        if (!closing) {
            closing = true;
            follow(List.of());
        }
    }

    private void warn(OwnerWarning warning) {
        warnings.add(warning);
        complete = false;
    }

    private void apply(OwnerInput input, ZoneFacts facts) {
        switch (input) {
            case OwnerInput.Done _ -> {}
            case OwnerInput.Connected it -> connected(it, facts);
            case OwnerInput.LookedUp(HeadAnswers found) -> lookedUp(found, facts);
            case OwnerInput.Audited it -> audited(it);
            case OwnerInput.Candidates it ->
                placement = Optional.of(new Placement(facts.head(), it, audits.passed(), audits.failed()));
            case OwnerInput.Kept it -> kept(it);
            case OwnerInput.Probed(List<NodeId> silent) ->
                placement.orElseThrow().probed(silent);
            case OwnerInput.Deposited(List<NodeId> lacking) -> deposited(lacking);
            case OwnerInput.Announced(HeadClient.Delivery delivery) -> announced(delivery, facts);
            case OwnerInput.MovedOn(Set<NodeId> mirrors) -> announcement.movedOn(mirrors);
            case OwnerInput.ServiceUnreachable _ -> warn(new OwnerWarning(Kind.SERVICE_UNREACHABLE));
            case OwnerInput.Superseded _ -> abort(new OwnerWarning(Kind.REPLACED));
            case OwnerInput.Failed(ZoneFailure failure) -> abort(new OwnerWarning(Kind.FAILED, failure.sentence()));
            case OwnerInput.Cancelled _ -> {
                closing = true;
                plan.clear();
                plan.add(Phase.ABANDON);
            }
        }
    }

    /** Returns the effect of the current phase, or nothing if the phase has no work. */
    private Optional<OwnerEffect> decide(ZoneFacts facts) {
        return switch (phase) {
            case CONNECT -> Optional.of(new OwnerEffect.Connect());
            case SCRUB -> Optional.of(new OwnerEffect.Scrub());
            case CHOOSE_CHECK -> chooseCheck(facts);
            case SPOT_ASK -> Optional.of(spotCheck().question());
            case SPOT_AUDIT ->
                when(
                        !spotCheck().holder().isEmpty() && random.nextInt(SPOT_CHECKS_PER_AUDIT) == 0,
                        () -> new OwnerEffect.Audit(spotCheck().holder().getFirst()));
            case SPOT_RENEW -> when(renews, OwnerEffect.Renew::new);
            case SPOT_DELIVER ->
                when(
                        renews,
                        () -> new OwnerEffect.Announce(
                                spotCheck().directory(), spotCheck().holder()));
            case SPOT_PASS -> passSpotCheck(facts);
            case UNSETTLE -> Optional.of(new OwnerEffect.Unsettle());
            case SURVEY -> survey(facts);
            case LEARN -> Optional.of(new OwnerEffect.Learn(answers()));
            case REDATE -> when(facts.misdated(), OwnerEffect.Redate::new);
            case RENEW -> when(new VisitTiming(facts).isRenewalDue(facts.head()), OwnerEffect.Renew::new);
            case CHOOSE_AUDITS -> chooseAudits(facts);
            case AUDIT -> repeat(audits.next());
            case RECORD_AUDITS -> when(facts.isLive(), () -> new OwnerEffect.RecordHolders(audits.passed(), Set.of()));
            case LIST_CANDIDATES -> when(facts.isLive() && facts.hasPacks(), OwnerEffect.ListCandidates::new);
            case PLACE -> repeat(placement.flatMap(Placement::next));
            case COMMIT -> when(facts.staged(), OwnerEffect.Commit::new);
            case RECORD_PLACEMENT -> placement.map(this::recordPlacement);
            case DEPOSIT_KEY -> placement.map(_ -> new OwnerEffect.Deposit(audits.passed()));
            case NAME_MIRRORS -> nameMirrors(facts);
            case MAINTAIN_PUBLISHED -> maintainPublished(facts);
            case ANNOUNCE_CHANGE -> announcement.afterChange(facts, placement.isPresent() && !renamed, absent());
            case ANNOUNCE_LACKING -> announcement.afterSurvey(facts, answers(), absent());
            case ASK_MOVED_ON -> announcement.askRefusing(facts);
            case RECORD_CONFIRMATIONS -> announcement.recordConfirmations(facts);
            case RECHECK_OTHERS -> when(!invitedWith(Result.REFUSED).isEmpty(), this::recheckOthers);
            case REPAIR -> repair(facts);
            case SETTLE -> settle(facts);
            case ABANDON -> placement.map(it -> new OwnerEffect.Abandon(it.askedInvited()));
            case TIDY -> tidy();
            case JUDGE -> judge(facts);
            case NOTE_CHECK -> when(facts.isLive() && askedOthers, OwnerEffect.NoteCheck::new);
        };
    }

    private static Optional<OwnerEffect> when(boolean condition, Supplier<OwnerEffect> effect) {
        return condition ? Optional.of(effect.get()) : Optional.empty();
    }

    /** Stays in the current phase for as long as it has effects. */
    private Optional<OwnerEffect> repeat(Optional<OwnerEffect> effect) {
        effect.ifPresent(_ -> plan.addFirst(phase));
        return effect;
    }

    private void connected(OwnerInput.Connected connected, ZoneFacts facts) {
        mesh = connected;
        if (trigger == Trigger.CHANGE) {
            // Without its own copy the owner places nothing, so it must ask who has the files.
            follow(facts.isLive() && !facts.hasPacks() ? join(CHANGE_VISIT, CHECKING) : CHANGE_VISIT);
        } else {
            follow(new VisitTiming(facts).hasEnded() ? List.of() : List.of(Phase.SCRUB, Phase.CHOOSE_CHECK));
        }
    }

    /** A settled zone gets no check until a spot check is due. Every other zone gets a full visit. */
    private Optional<OwnerEffect> chooseCheck(ZoneFacts facts) {
        OwnerInput.Connected seen = Objects.requireNonNull(mesh);
        Optional<SettledZones.Row> row = seen.settled().filter(_ -> facts.isIntact());
        boolean holderIsAway =
                !Collections.disjoint(seen.undialled(), facts.zone().holders());
        if (row.isEmpty() || (holderIsAway && !seen.offline())) {
            follow(FULL_VISIT);
            return Optional.empty();
        }
        spotCheck = SpotCheck.of(row.get(), facts, self);
        renews = new VisitTiming(facts).isRenewalDue(facts.head());
        boolean mayBeBack =
                seen.smallMesh() && !seen.undialled().containsAll(row.get().absent());
        boolean due = renews || mayBeBack || seen.checkDue();
        if (due && !seen.offline()) {
            boolean endsSoon = renews && facts.head().expiresAtMillis() - facts.nowMillis() < AMPLE_LIFE_MILLIS;
            follow(row.get().checksLeft() == 0 || endsSoon ? FULL_VISIT : SPOT_VISIT);
        } else {
            askedOthers = false;
            complete = !due;
            reportSettled(facts);
        }
        return Optional.empty();
    }

    private Optional<OwnerEffect> passSpotCheck(ZoneFacts facts) {
        reportSettled(facts);
        return Optional.of(new OwnerEffect.PassSpotCheck(spotCheck().row()));
    }

    private void reportSettled(ZoneFacts facts) {
        directories = spotCheck().row().directories();
        Stream.concat(
                        spotCheck().row().absent().stream(),
                        facts.zone().holders().stream()
                                .filter(Objects.requireNonNull(mesh).undialled()::contains))
                .forEach(mirror -> warnings.add(new OwnerWarning(Kind.MIRROR_ABSENT, mirror)));
    }

    private Optional<OwnerEffect> survey(ZoneFacts facts) {
        recentlyChanged = facts.nowMillis() - facts.head().signedAtMillis() < Intervals.HOUR;
        return Optional.of(new OwnerEffect.LookUp(facts.directories(), facts.watchedMirrors()));
    }

    private void lookedUp(HeadAnswers found, ZoneFacts facts) {
        answers = found;
        if (phase == Phase.SPOT_ASK && !spotCheck().isPassedBy(found, facts.head())) {
            follow(FULL_VISIT);
        }
    }

    private Optional<OwnerEffect> chooseAudits(ZoneFacts facts) {
        if (facts.isLive()) {
            audits.choose(facts.zone(), answers(), self, random);
        }
        return Optional.empty();
    }

    private void audited(OwnerInput.Audited result) {
        if (phase == Phase.AUDIT) {
            audits.audited(result);
        } else if (!result.passed()) {
            follow(FULL_VISIT);
        }
    }

    private void kept(OwnerInput.Kept kept) {
        placement.orElseThrow().kept(kept);
        if (placement.get().wasStopped()) {
            abort(new OwnerWarning(Kind.REPLACED));
        }
    }

    private OwnerEffect recordPlacement(Placement done) {
        warnings.addAll(done.warnings());
        complete &= !done.awaitsFetches() && absent().isEmpty();
        return new OwnerEffect.RecordHolders(done.holders(), done.promised());
    }

    private void deposited(List<NodeId> lacking) {
        lacking.forEach(mirror -> warn(new OwnerWarning(Kind.KEY_NOT_KEPT, mirror)));
        placed = lacking.isEmpty() && !placement.orElseThrow().awaitsFetches();
    }

    private Optional<OwnerEffect> nameMirrors(ZoneFacts facts) {
        long lifetimeMillis = facts.zone().lifetimeMillis();
        long leftMillis = facts.head().expiresAtMillis() - facts.nowMillis();
        Optional<List<NodeId>> named =
                placement.flatMap(Placement::mirrorsToName).filter(_ -> leftMillis > 0);
        renamed = named.isPresent();
        return named.map(mirrors -> new OwnerEffect.NameMirrors(
                mirrors, new VisitTiming(facts).renews() ? lifetimeMillis : Math.min(leftMillis, lifetimeMillis)));
    }

    /** Keeps the earlier version alive while an update waits, or stops waiting if the mirrors have lost that version. */
    private Optional<OwnerEffect> maintainPublished(ZoneFacts facts) {
        ZoneHead published = facts.zone().published();
        if (!facts.zone().isWaiting()) {
            return Optional.empty();
        }
        return answers().isLost(published)
                ? Optional.of(new OwnerEffect.StopWaiting())
                : when(new VisitTiming(facts).isRenewalDue(published), OwnerEffect.RenewPublished::new);
    }

    private void announced(HeadClient.Delivery delivery, ZoneFacts facts) {
        if (phase != Phase.SPOT_DELIVER) {
            announcement.delivered(delivery, facts, self).forEach(this::warn);
            directories = announcement.directories();
            complete &= announcement.reachedMostDirectories(facts);
        } else if (Collections.disjoint(delivery.stored(), spotCheck().holder())) {
            // A holder that takes the renewal tells the other mirrors, which the next check verifies.
            follow(FULL_VISIT);
        }
    }

    private OwnerEffect recheckOthers() {
        return new OwnerEffect.RecheckOthers(invitedWith(Result.REFUSED));
    }

    private Optional<OwnerEffect> repair(ZoneFacts facts) {
        OwnedZone zone = facts.zone();
        return when(
                facts.isLive()
                        && !facts.hasPacks()
                        && !zone.isOvertaken()
                        && !zone.holders().isEmpty(),
                () -> new OwnerEffect.FetchPacks(answers()));
    }

    /** Absent mirrors and directories catch up by themselves, so they are awaited only in the hour after a change. */
    private Optional<OwnerEffect> settle(ZoneFacts facts) {
        boolean inOrder = placed
                && facts.isIntact()
                && (complete || !recentlyChanged)
                && warnings.stream().allMatch(it -> it.kind() == Kind.MIRROR_ABSENT);
        complete |= inOrder;
        return when(inOrder, () -> new OwnerEffect.Settle(directories, absent()));
    }

    private Optional<OwnerEffect> tidy() {
        closing = true;
        return Optional.of(new OwnerEffect.Tidy(trigger == Trigger.CHANGE));
    }

    /** Warns if readers cannot get the newest version. */
    private Optional<OwnerEffect> judge(ZoneFacts facts) {
        OwnedZone zone = facts.zone();
        if (!facts.isLive()) {
            return Optional.empty();
        }
        boolean dependsOnOwner =
                !facts.head().packs().isEmpty() && zone.holders().isEmpty();
        if (zone.isWaiting()) {
            warn(new OwnerWarning(Kind.UPDATE_WAITS, zone.published().version().toString()));
        } else if (dependsOnOwner && !facts.hasPacks()) {
            warn(new OwnerWarning(facts.served() ? Kind.COPY_DAMAGED : Kind.FILES_LOST));
        } else if (dependsOnOwner && !facts.served()) {
            warn(new OwnerWarning(Kind.HOSTING_LIMIT, String.valueOf(maxSelfHosted)));
        } else if (dependsOnOwner
                && trigger == Trigger.CHANGE
                && facts.directories().size() > 1) {
            return Optional.of(new OwnerEffect.AwaitService());
        }
        return Optional.empty();
    }

    private OwnerEffect finish(ZoneFacts facts) {
        VisitTiming timing = new VisitTiming(facts);
        boolean unconfirmed = !facts.awaitedMirrors().isEmpty() || facts.hasUndeliveredLabels();
        boolean urgent =
                facts.zone().isWaiting() || unconfirmed || (facts.head().isWithdrawn() && !warnings.isEmpty());
        return new OwnerEffect.Finish(
                facts.status(directories, warnings),
                complete && !unconfirmed,
                timing.usualDelayMillis(urgent),
                timing.latestDelayMillis(),
                timing.needsClock());
    }

    private List<NodeId> absent() {
        return invitedWith(Result.UNREACHABLE);
    }

    private List<NodeId> invitedWith(Result result) {
        return placement.map(it -> it.invitedWith(result)).orElse(List.of());
    }

    private SpotCheck spotCheck() {
        return Objects.requireNonNull(spotCheck);
    }

    private HeadAnswers answers() {
        return Objects.requireNonNull(answers);
    }
}
