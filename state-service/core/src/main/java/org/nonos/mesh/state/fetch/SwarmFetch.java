package org.nonos.mesh.state.fetch;

import java.util.BitSet;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.fetch.GenerationWindow.Place;
import org.nonos.mesh.state.fetch.Leg.Want;
import org.nonos.mesh.state.message.StreamMessage.GetHave;
import org.nonos.mesh.state.message.StreamMessage.Have;
import org.nonos.mesh.state.message.StreamMessage.Need;
import org.nonos.mesh.state.message.StreamMessage.Role;
import org.nonos.mesh.state.message.SwarmCodec;

/**
 * Steers one fetch while a crowd wants the same capsule. Each leg sends GET_HAVE ahead of its first shard requests and
 * does not wait for the answer, so a lone fetch loses no time. Once a holder says that it is busy, the fetch is in the
 * swarm: it follows referrals, and asks each leg only for what that leg's node offers.
 */
final class SwarmFetch {

    /** A capsule of up to this size is fetched without a swarm. The size is the upper end of a size class. */
    static final long MAX_SMALL_BYTES = 512 * 1_024;

    /** After this time without a shard, the fetch leaves the swarm and uses only complete holders. */
    static final long GIVE_UP_MILLIS = 30_000;

    private static final long STALLED_MILLIS = 3_000;

    /** The fetch opens and replaces legs at this interval. */
    private static final long MAINTAIN_MILLIS = 250;

    /** During this first time in the swarm, the fetch also reviews its legs at once after each bitmap or refusal. */
    private static final long FORMING_MILLIS = 3_000;

    /** A longer gap between two calls means that the fetch was waiting for a slot, which is not the swarm's fault. */
    private static final long MAX_STEP_MILLIS = 1_000;

    /** Shorter gaps between answers are bursts, and do not show that one leg is faster than another. */
    private static final double MIN_GAP_MILLIS = 40;

    /** A question that takes this long has passed a slow line or a long queue. */
    private static final long SLOW_POLL_MILLIS = 1_000;

    /** A leg that answers questions slowly is asked this often while the line is slow. */
    private static final long SLOW_LINE_POLL_MILLIS = 10_000;

    /** While bytes trickle in, or the holder answers slowly, a fetch waits this many times as long for a shard before it leaves the swarm. */
    private static final int SLOW_LINE_FACTOR = 4;

    private enum Stage {
        ALONE,
        IN_SWARM,
        OFF
    }

    private final Manifest manifest;
    private final int generations;
    private final GenerationWindow window;
    private final TransferLegs legs;
    private final SwarmMembership membership;
    private final Transfer.Parts parts;
    private final Referrals referrals;
    private final SwarmLegs sources;
    private final LinkedMembers linked;
    private final Shortfall shortfall = new Shortfall();
    private final UnspreadGenerations unspread = new UnspreadGenerations();
    private final byte[] ticketKey = new byte[16];
    private Stage stage;
    private boolean hasPublishersRate;
    private boolean hasNews;
    private long enteredAtMillis;
    private long maintainedAtMillis;
    private long slowReviewAtMillis;
    private long fruitlessMillis;
    private long patienceUsedMillis;

    /** @param whole is false for a range, which reads from complete holders only */
    SwarmFetch(
            Manifest manifest,
            boolean whole,
            GenerationWindow window,
            TransferLegs legs,
            SwarmMembership membership,
            Transfer.Parts parts) {
        this.manifest = manifest;
        this.generations = manifest.description().layout().generations();
        this.window = window;
        this.legs = legs;
        this.membership = membership;
        this.parts = parts;
        Bytes32 name = parts.catalogue().offeredName(manifest.capsuleId());
        this.referrals = new Referrals(name);
        this.linked = new LinkedMembers(name, membership, referrals, parts);
        this.sources = new SwarmLegs(legs, referrals, window, membership, parts);
        this.stage = whole && manifest.description().length() > MAX_SMALL_BYTES ? Stage.ALONE : Stage.OFF;
        if (stage == Stage.ALONE) {
            parts.random().nextBytes(ticketKey);
        }
    }

    boolean isActive() {
        return stage == Stage.IN_SWARM;
    }

    /**
     * Sends the questions that are due. The caller calls this before it requests shards, once reuse is over. A leg that has work
     * asks only with its next batch, so that the question shares a cell with the requests and the bitmap comes with the shards.
     *
     * @param hasRoom tells whether a leg can take its next batch
     */
    void poll(BiConsumer<Leg, Want> ask, Predicate<Leg> hasRoom, long nowMillis) {
        if (stage == Stage.ALONE) {
            legs.open().stream()
                    .filter(leg -> !leg.supply().wasPolled() && !window.allArrived())
                    .forEach(leg -> poll(leg, Need.UNAWARE, ask, nowMillis));
        } else if (isActive() && !membership.awaitsSignature(nowMillis)) {
            Need need = need(nowMillis);
            for (Leg leg : legs.open()) {
                boolean hasWork = window.hasUnbegun(leg.supply().generations());
                if (leg.supply().isPollDue(need, hasWork, leg.shards(), nowMillis)
                        && !sparesLine(leg, nowMillis)
                        && (!hasWork || !leg.supply().isAware() || leg.supply().isBusyHolder() || hasRoom.test(leg))
                        && !(window.allArrived() && leg.supply().isAware())) {
                    poll(leg, need, ask, nowMillis);
                }
            }
        }
    }

    private Need need(long nowMillis) {
        if (shortfall.isTooLarge()) {
            return Need.EVERYTHING;
        }
        boolean exhausted =
                nowMillis - enteredAtMillis >= STALLED_MILLIS && !window.hasUnbegun(offeredBy(_ -> true, nowMillis));
        return exhausted ? Need.MISSING : Need.UNSENT;
    }

    private void poll(Leg leg, Need need, BiConsumer<Leg, Want> ask, long nowMillis) {
        ask.accept(leg, new Want.Supply(need, window.firstMissing() / SwarmCodec.PAGE_GENERATIONS));
        leg.supply().polled(need, leg.shards(), nowMillis);
        if (isActive()) {
            leg.askInBatches(manifest.description().layout().coding().dataShards());
        }
    }

    /** Each node gets another ticket, so that two nodes cannot link an unlisted fetch by comparing tickets. */
    GetHave question(Leg leg, int request, Want.Supply asked) {
        long ticket =
                Hashes.domain("swarm-ticket", ticketKey, leg.holder().toArray()).start();
        return new GetHave(
                request,
                parts.catalogue().requestName(manifest.capsuleId(), leg.holder()),
                ticket,
                asked.need(),
                asked.page(),
                membership.encodedOffer());
    }

    /** Takes the answer to a question, and returns false if a referral in it is forged. */
    boolean heard(Leg leg, Want.Supply asked, Have have, long nowMillis, Effects<StateEffect> out) {
        if (!referrals.take(leg.holder(), have.referrals())) {
            return false;
        }
        leg.supply().answered(asked, have, generations);
        if (have.role() == Role.MEMBER) {
            unspread.seenAtMember(leg.supply().generations());
        }
        boolean isPublisher = leg.holder().equals(manifest.description().publisher());
        if (have.role() == Role.BUSY_HOLDER && (isPublisher || !hasPublishersRate)) {
            hasPublishersRate = isPublisher;
            shortfall.expect(have.shardsPerSecond());
        }
        noteRole(leg, nowMillis, out);
        return true;
    }

    void declined(Leg leg, Want want, long nowMillis, Effects<StateEffect> out) {
        leg.supply().declined(want);
        window.dropUnrequested();
        noteRole(leg, nowMillis, out);
    }

    private void noteRole(Leg leg, long nowMillis, Effects<StateEffect> out) {
        hasNews = true;
        if (stage == Stage.ALONE && !leg.supply().isIdleHolder()) {
            enter(nowMillis, out);
        }
        if (isActive()) {
            sources.heard(leg);
        }
    }

    private void enter(long nowMillis, Effects<StateEffect> out) {
        stage = Stage.IN_SWARM;
        hasNews = true;
        enteredAtMillis = nowMillis;
        maintainedAtMillis = nowMillis;
        out.add(new StateEffect.Counted(StateEffect.Happening.SWARM_ENTERED, 1));
    }

    /** Returns whether linked peers are in a swarm for this capsule, while no holder has answered this fetch. */
    boolean isInvited() {
        return stage == Stage.ALONE
                && legs.live().stream().noneMatch(leg -> leg.supply().isKnown())
                && linked.refresh();
    }

    /** Enters the swarm of the linked peers, without waiting for a holder. */
    void acceptInvitation(long nowMillis, Effects<StateEffect> out) {
        enter(nowMillis, out);
        sources.presumeHoldersBusy(out);
    }

    /** Notes that a leg has delivered a verified shard. */
    void delivered(Leg leg, Place place, long nowMillis) {
        if (!isActive()) {
            return;
        }
        fruitlessMillis = 0;
        patienceUsedMillis = 0;
        sources.delivered(leg.holder(), nowMillis);
        if (!leg.supply().isBusyHolder()) {
            shortfall.delivered();
            unspread.cameFromMember(nowMillis);
        } else if (leg.supply().isRationed()) {
            shortfall.delivered();
            unspread.cameFromBusyHolder(place.generation(), nowMillis);
        }
        // What an unlisted fetch has learned must not show in this node's answers.
        referrals.delivered(leg.holder()).filter(_ -> membership.isSharing()).ifPresent(parts.swarms()::recommend);
    }

    /** Keeps the legs in the swarm, or leaves a swarm that delivers nothing. */
    void maintain(long nowMillis, Effects<StateEffect> out) {
        long stepMillis = Math.min(MAX_STEP_MILLIS, nowMillis - maintainedAtMillis);
        if (stepMillis < MAINTAIN_MILLIS && !(hasNews && nowMillis - enteredAtMillis < FORMING_MILLIS)) {
            return;
        }
        hasNews = false;
        maintainedAtMillis = nowMillis;
        fruitlessMillis += stepMillis;
        patienceUsedMillis += hasSlowSource() || isCrawling(nowMillis) ? stepMillis / SLOW_LINE_FACTOR : stepMillis;
        if (patienceUsedMillis >= GIVE_UP_MILLIS || legs.hasMetTooManyLiars() || isOwnLineTooSlow(nowMillis)) {
            stage = Stage.OFF;
            legs.open().forEach(Leg::drain);
            return;
        }
        membership.renew(nowMillis, out);
        linked.maintain(nowMillis, out);
        window.dropUnrequested();
        measureShortfall(stepMillis, nowMillis, out);
        // New circuits would take the line from the shards that are trickling in.
        if (!isCrawling(nowMillis)
                || nowMillis >= slowReviewAtMillis
                || legs.open().isEmpty()) {
            slowReviewAtMillis = nowMillis + SLOW_LINE_POLL_MILLIS;
            sources.maintain(
                    fruitlessMillis >= STALLED_MILLIS + linked.patienceMillis(), need(nowMillis), nowMillis, out);
        }
    }

    private boolean hasSlowSource() {
        return legs.open().stream()
                .anyMatch(leg -> leg.supply().isBusyHolder() && leg.pollMillis() >= SLOW_POLL_MILLIS);
    }

    private boolean isCrawling(long nowMillis) {
        return parts.sessions().inflow().staysBelow(LegThrottle.SLOW_BYTES_PER_SECOND, nowMillis);
    }

    /**
     * If shards trickle even from a source that is neither busy nor the publisher, this node's own line is the limit. The swarm's questions and
     * circuits would then take half of it.
     */
    private boolean isOwnLineTooSlow(long nowMillis) {
        return isCrawling(nowMillis)
                && legs.live().stream().noneMatch(Leg::isFast)
                && legs.open().stream()
                        .anyMatch(leg -> leg.supply().isKnown()
                                && !leg.supply().isBusyHolder()
                                && !leg.holder().equals(manifest.description().publisher())
                                && leg.asked() > 0
                                && leg.quietMillis(nowMillis) - leg.silentMillis(nowMillis) >= STALLED_MILLIS);
    }

    /** Each answer costs a slow node half a second of its line. */
    private boolean sparesLine(Leg leg, long nowMillis) {
        return leg.pollMillis() >= SLOW_POLL_MILLIS
                && leg.supply().isAware()
                && nowMillis - leg.supply().polledAtMillis() < SLOW_LINE_POLL_MILLIS
                && parts.sessions().inflow().isSlow(nowMillis);
    }

    /** While the publisher is working on this fetch's requests, asking the publisher for more would gain nothing. */
    private void measureShortfall(long stepMillis, long nowMillis, Effects<StateEffect> out) {
        boolean wasTooLarge = shortfall.isTooLarge();
        if (wasTooLarge
                || legs.endingAt(manifest.description().publisher()).stream().allMatch(leg -> leg.asked() == 0)) {
            shortfall.pass(stepMillis, sources.sources(nowMillis).isEmpty());
        }
        if (shortfall.isTooLarge() && !wasTooLarge) {
            out.add(new StateEffect.Counted(StateEffect.Happening.SWARM_TOO_SLOW, 1));
        }
    }

    /** Returns the next shard for a leg. A busy holder is not asked for what another source offers. */
    Optional<Place> next(Leg leg, long nowMillis) {
        LegSupply supply = leg.supply();
        BitSet offered = supply.generations();
        if (!window.needsAnyOf(offered) || (supply.isTurnedAway() && fruitlessMillis < STALLED_MILLIS)) {
            return Optional.empty();
        }
        // The legs are compared once for each generation, and not for each of its shards.
        Optional<Place> own = window.nextOfOwn(leg.number(), offered);
        if (own.isPresent()) {
            return own;
        }
        Predicate<Leg> slow = slowMembers();
        BitSet rare = (BitSet) offered.clone();
        rare.andNot(offeredBy(
                other -> other.number() != leg.number() && (supply.isBusyHolder() || !slow.test(other)), nowMillis));
        if (supply.isRationed() && unspread.holdsBack(nowMillis)) {
            rare.clear();
        }
        BitSet allowed = supply.isRationed() || slow.test(leg) ? rare : offered;
        Lateness lateness = !window.allBegun() || supply.isRationed()
                ? Lateness.ofStalledLegs(leg, legs.live(), nowMillis)
                : Lateness.atTheEnd(leg, legs.live(), nowMillis);
        return window.substitute(leg.number(), lateness, supply.isRationed() ? offered::get : allowed::get)
                .or(() -> window.freshInSwarm(leg.number(), allowed, rare));
    }

    /** A slow member needs its uplink for the generations that nobody else has. */
    private Predicate<Leg> slowMembers() {
        Predicate<Leg> measured = leg -> leg.pace().hasRate() && !leg.supply().isBusyHolder();
        double bestMillis = legs.open().stream()
                .filter(measured)
                .mapToDouble(leg -> leg.pace().shardMillis())
                .min()
                .orElse(0);
        return measured.and(
                leg -> leg.pace().shardMillis() > Lateness.SLOW_GAPS * Math.max(bestMillis, MIN_GAP_MILLIS));
    }

    /** Only the offers of legs that deliver count, so a false bitmap cannot keep the fetch from asking elsewhere. */
    private BitSet offeredBy(Predicate<Leg> selected, long nowMillis) {
        BitSet offered = new BitSet();
        for (Leg leg : legs.open()) {
            if (selected.test(leg)
                    && !leg.supply().isBusyHolder()
                    && leg.shards() > 0
                    && !leg.isOverdue(SwarmLegs.IDLE_MILLIS, nowMillis)) {
                offered.or(leg.supply().generations());
            }
        }
        return offered;
    }

    /** In a swarm, padding waits for the content, and goes to a busy holder only if the fetch has no other source. */
    boolean mayPad(Leg leg) {
        if (!isActive()) {
            return true;
        }
        return window.allArrived()
                && leg.supply().isAware()
                && (!leg.supply().isBusyHolder()
                        || legs.open().stream().allMatch(other -> other.supply().isBusyHolder()));
    }
}
