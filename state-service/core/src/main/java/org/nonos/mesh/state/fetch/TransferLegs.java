package org.nonos.mesh.state.fetch;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.retry.Backoff;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.LegInfo;
import org.nonos.mesh.state.api.LegState;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateEffect.Counted;
import org.nonos.mesh.state.api.StateEffect.Happening;
import org.nonos.mesh.state.api.StateEffect.LegOpening;
import org.nonos.mesh.state.api.StateEffect.OpenLegs;

/**
 * The legs of one fetch: keeps as many as are wanted, each at a holder that has done well so far, and opens others for
 * those that end. Pauses between attempts that bring nothing double.
 */
final class TransferLegs {

    /** So long a node that has lost all links spends no tries. */
    private static final long OUTAGE_MILLIS = 360_000;

    private static final long LONGEST_PAUSE_MILLIS = 10_000;
    /** A node that dies takes every leg through it in one moment: those that take their place are drawn together. */
    private static final long TOGETHER_MILLIS = 50;

    /** For so long after the first leg has opened, shards are left for those that are still opening. */
    private static final long STRAGGLER_MILLIS = 300;

    /** Routing gives one leg on a slow line, and that leg may need this long to show the fetch that more would not help. */
    private static final long FIRST_SHARD_MILLIS = 15_000;

    private static final int REMEMBERED = 16;
    private static final int MAX_SUSPECTS = 8;

    /** A holder that says "not held" is asked once more: it may have been repairing its copy. */
    private static final int MAX_DENIALS = 2;

    private static final int MAX_LIARS = 1_024;

    private final Manifest manifest;
    private final boolean whole;
    private final boolean named;
    private final int wanted;
    private final LegThrottle throttle;
    private final DirectLegs direct;
    private final FareOrder fare;
    private final Transfer.Parts parts;
    private final Leg.User user;
    private final PathWait pathWait = new PathWait();
    private final List<Leg> legs = new ArrayList<>();
    private final Map<NodeId, Integer> failures = new HashMap<>();
    private final Set<NodeId> failedThisAttempt = new HashSet<>();
    private final Map<NodeId, Integer> denials = new HashMap<>();
    private final Set<NodeId> liars = new LinkedHashSet<>();
    private final LinkedHashSet<NodeId> suspects = new LinkedHashSet<>();
    private final Set<NodeId> tried = new HashSet<>();
    private long awaitsFirstShardUntilMillis = Long.MIN_VALUE;
    private int opened;
    private int fruitlessAttempts;
    private int emptyRounds;
    private int lookups;
    private boolean crowded;
    private boolean unopened;
    private long cutOffAtMillis = Long.MAX_VALUE;
    private long attemptAtMillis = Long.MIN_VALUE;
    private long firstOpenedAtMillis = Long.MAX_VALUE;
    private String trouble = "";

    /**
     * @param whole false for a range, which is never offered
     * @param named whether the fetch may join a swarm under this node's name; what unlisted fetches have learned about
     *     holders must then not affect the choice of holders
     */
    TransferLegs(
            Manifest manifest,
            boolean whole,
            boolean named,
            FetchOptions options,
            FareOrder fare,
            Transfer.Parts parts,
            Leg.User user) {
        this.fare = fare;
        this.manifest = manifest;
        this.whole = whole;
        this.named = named || options.direct();
        this.wanted = options.legs();
        this.throttle = new LegThrottle(parts.sessions().inflow());
        this.direct = new DirectLegs(options.direct(), parts.links());
        this.parts = parts;
        this.user = user;
    }

    /**
     * Opens the legs that are missing, if it is time.
     *
     * @return false when there are none, and every holder was tried as often as it may be
     */
    boolean maintain(long nowMillis, Effects<StateEffect> out) {
        drainExpiring(nowMillis);
        throttle.review(live(), nowMillis);
        int missing = wanted
                - (int) legs.stream()
                        .filter(leg -> leg.isLive() && !leg.isDraining())
                        .count();
        cutOffAtMillis = parts.links().isCutOff() ? Math.min(cutOffAtMillis, nowMillis) : Long.MAX_VALUE;
        boolean sitsOut = cutOffAtMillis <= nowMillis && nowMillis - cutOffAtMillis < OUTAGE_MILLIS;
        if (!sitsOut && live().isEmpty() && isHeldByNobody()) {
            return looksForHolders(nowMillis);
        }
        if (sitsOut || missing <= 0 || nowMillis < attemptAtMillis) {
            return true;
        }
        Set<NodeId> holders = holders();
        boolean awaitsFirstShard = nowMillis < awaitsFirstShardUntilMillis
                && !open().isEmpty()
                && live().stream().allMatch(leg -> leg.shards() == 0);
        if (awaitsFirstShard || throttle.holdsBack(live(), nowMillis)) {
            tryAnotherHolder(holders, nowMillis, out);
            return true;
        }
        if (live().isEmpty() && roundsOver(holders) >= parts.timing().fetchRounds() && !pathWait.goesOn(nowMillis)) {
            return false;
        }
        if (live().isEmpty()
                && roundsOver(holders) > 0
                && lookups < parts.timing().fetchRounds()) {
            lookUp(holders, nowMillis);
        }
        pause(nowMillis);
        if (holders.isEmpty()) {
            emptyRounds++;
            trouble = denials.isEmpty()
                    ? "every holder sent corrupt content"
                    : "holders sent corrupt content or do not have it";
        } else {
            open(missing, holders, nowMillis, out);
        }
        return true;
    }

    /** The holder may be slow, and not the line. As many holders as the fetch has legs get one try each. */
    private void tryAnotherHolder(Set<NodeId> holders, long nowMillis, Effects<StateEffect> out) {
        holders.removeAll(tried);
        if (!holders.isEmpty() && tried.size() < wanted) {
            pause(nowMillis);
            open(1, holders, nowMillis, out);
        }
    }

    /** Replaces direct legs that do not open with relayed ones, and relayed legs with direct ones once their source is linked. */
    void maintainDirect(long nowMillis, Effects<StateEffect> out) {
        if (direct.isChosen()) {
            direct.overdue(nowMillis).forEach(leg -> lost(leg, "a holder could not be dialled", nowMillis, out));
            direct.takeDue(live()).stream()
                    .filter(node -> !isExcluded(node))
                    .forEach(node -> openTo(List.of(node), Set.of(), false, nowMillis, out));
        }
    }

    void drainExpiring(long nowMillis) {
        for (Leg leg : legs) {
            if (leg.isOpen() && nowMillis >= leg.drainAtMillis()) {
                leg.drain();
                // It may be the only leg, so its successor must not wait for a pause to end.
                attemptAtMillis = Math.min(attemptAtMillis, nowMillis);
            }
        }
    }

    private boolean isHeldByNobody() {
        return liars.isEmpty() && !knowsHolders();
    }

    /** Others may know of an offer that this node has missed; false once they were asked. */
    private boolean looksForHolders(long nowMillis) {
        if (lookups == 0) {
            lookUp(denials.keySet(), nowMillis);
        }
        return lookups == 0 || parts.lookups().isRunning(manifest.capsuleId());
    }

    private void lookUp(Set<NodeId> failed, long nowMillis) {
        if (parts.lookups().findHolders(manifest.capsuleId(), isAnnounced(), failed, nowMillis)) {
            lookups++;
        }
    }

    boolean knowsHolders() {
        return !holders().isEmpty();
    }

    private Set<NodeId> offering() {
        Set<NodeId> all = new LinkedHashSet<>();
        NodeId publisher = manifest.description().publisher();
        if (!parts.catalogue().hasWithdrawn(manifest.capsuleId(), publisher)) {
            all.add(publisher);
        }
        all.addAll(
                parts.catalogue().offering(manifest.capsuleId(), parts.cycles().current()));
        return all;
    }

    Set<NodeId> holders() {
        NodeId publisher = manifest.description().publisher();
        Set<NodeId> all = offering();
        all.removeIf(this::isExcluded);
        if (direct.isChosen()) {
            // A storer could name a holder to one anonymous reader alone, and wait to see who dials that holder.
            all.removeIf(node ->
                    !node.equals(publisher) && !parts.intake().privately().isKnownInPublic(manifest.capsuleId(), node));
        }
        return all;
    }

    boolean isExcluded(NodeId node) {
        return node.equals(parts.self())
                || parts.ranking().isBanned(node)
                || liars.contains(node)
                || denials.getOrDefault(node, 0) >= MAX_DENIALS;
    }

    /** Referrals can name any number of nodes, so a fetch must stop following them before these tables grow too large. */
    boolean hasMetTooManyLiars() {
        return liars.size() + denials.size() + failures.size() >= MAX_LIARS;
    }

    int wanted() {
        return wanted;
    }

    private int roundsOver(Set<NodeId> holders) {
        return holders.stream()
                .mapToInt(holder -> failures.getOrDefault(holder, 0))
                .min()
                .orElse(emptyRounds);
    }

    private void pause(long nowMillis) {
        Backoff retries = new Backoff(parts.timing().fetchRetryMillis(), LONGEST_PAUSE_MILLIS);
        attemptAtMillis = nowMillis + retries.pauseMillis(fruitlessAttempts);
        fruitlessAttempts++;
        failedThisAttempt.clear();
    }

    private void open(int missing, Set<NodeId> holders, long nowMillis, Effects<StateEffect> out) {
        Set<NodeId> avoid = avoided();
        List<NodeId> ranked =
                named ? parts.ranking().orderPeers(holders) : parts.ranking().order(holders);
        Predicate<NodeId> distrusted = named ? parts.ranking()::isDistrustedPeer : parts.ranking()::isDistrusted;
        // Offers cost nothing, so strangers get only the legs that the publisher and established holders leave.
        Set<NodeId> preferred = new HashSet<>(parts.catalogue().established().among(ranked));
        if (!parts.catalogue().storers().verified().isEmpty()) {
            preferred.add(manifest.description().publisher());
        }
        List<NodeId> chosen = new ArrayList<>();
        for (int i = 0; i < missing; i++) {
            NodeId holder = ranked.stream()
                    .min(Comparator.<NodeId>comparingInt(node -> failures.getOrDefault(node, 0))
                            .thenComparing(distrusted::test)
                            .thenComparingInt(node -> endingAt(node).size() + Collections.frequency(chosen, node))
                            .thenComparing(node -> !preferred.contains(node)))
                    .orElseThrow();
            chosen.add(holder);
        }
        openTo(chosen, avoid, !avoid.isEmpty(), nowMillis, out);
    }

    /** Opens one leg to each node that has no direct leg. A leg that is kept apart is closed again if avoiding nodes has cost it a hop. */
    void openTo(List<NodeId> nodes, Set<NodeId> avoid, boolean keptApart, long nowMillis, Effects<StateEffect> out) {
        List<LegOpening> openings = new ArrayList<>();
        for (NodeId holder : nodes) {
            if (direct.reaches(holder)) {
                continue;
            }
            boolean skipsRelays = direct.mayTry(holder);
            opened++;
            Leg leg =
                    new Leg(opened, holder, keptApart && !skipsRelays, user, parts.sessions(), parts.time(), nowMillis);
            legs.add(leg);
            if (tried.size() < wanted) {
                tried.add(holder);
            }
            if (skipsRelays) {
                direct.add(leg);
            }
            openings.add(new LegOpening(leg.session(), holder, skipsRelays));
        }
        forgetOldest();
        if (!openings.isEmpty()) {
            out.add(new OpenLegs(openings, List.copyOf(avoid), fare, Secrecy.ofFetch(isAnnounced())));
        }
    }

    private boolean isAnnounced() {
        return whole && !parts.catalogue().marks().isUnlisted(manifest.capsuleId());
    }

    /** Relays of the legs that stand, and of those that went wrong lately; nobody where there are too few nodes. */
    private Set<NodeId> avoided() {
        Set<NodeId> avoid = new LinkedHashSet<>();
        if (!crowded && !unopened) {
            live().forEach(leg -> avoid.addAll(leg.way().relays()));
            avoid.addAll(suspects);
        }
        return avoid;
    }

    private void forgetOldest() {
        while (legs.size() > Math.max(REMEMBERED + wanted, live().size())) {
            legs.remove(legs.stream().filter(leg -> !leg.isLive()).findFirst().orElseThrow());
        }
    }

    /**
     * A leg stands. Where keeping its relays apart from others' has cost it hops, it goes again, and from now on the
     * hops matter more: relays in common tell less than a missing relay.
     *
     * @return whether it is of use
     */
    boolean opened(Leg leg, long nowMillis, Effects<StateEffect> out) {
        unopened = false;
        firstOpenedAtMillis = Math.min(firstOpenedAtMillis, nowMillis);
        int hops = leg.way().path().size();
        int most =
                legs.stream().mapToInt(other -> other.way().path().size()).max().orElse(hops);
        if (leg.isKeptApart() && hops > 0 && hops < most) {
            crowded = true;
            attemptAtMillis = nowMillis;
            leg.close(LegState.CLOSED, out);
            return false;
        }
        if (direct.contains(leg)) {
            endingAt(leg.holder()).stream()
                    .filter(other -> !direct.contains(other))
                    .forEach(Leg::drain);
        }
        out.add(new Counted(Happening.LEG_OPENED, 1));
        return true;
    }

    /** A leg has brought something good: its holder can be trusted to go on. */
    void brought(Leg leg) {
        leg.brought();
        parts.ranking().served(leg.holder());
        failures.clear();
        pathWait.end();
        denials.remove(leg.holder());
        emptyRounds = 0;
        if (leg.shards() == 1) {
            fruitlessAttempts = 0;
        }
    }

    /** A leg is gone; another takes its place, soon if this one was of use, and at once if there is none but it. */
    void lost(Leg leg, String reason, long nowMillis, Effects<StateEffect> out) {
        if (pathWait.legEnded(leg, nowMillis)) {
            // The holders were not to blame for the time without a path.
            failures.clear();
        }
        trouble = pathWait.reason().orElse(reason);
        if (pathWait.goesOn(nowMillis) && open().isEmpty()) {
            // Routing has waited before it refused, so the next request needs no pause.
            fruitlessAttempts = 0;
            attemptAtMillis = nowMillis;
        }
        if (direct.lost(leg)) {
            leg.close(LegState.LOST, out);
            attemptAtMillis = nowMillis;
            return;
        }
        boolean neverOpened = leg.way().path().isEmpty();
        unopened |= neverOpened;
        if (!neverOpened) {
            suspects.addAll(leg.way().relays());
            while (suspects.size() > MAX_SUSPECTS) {
                suspects.remove(suspects.getFirst());
            }
            out.add(new Counted(Happening.LEG_LOST, 1));
        }
        leg.close(LegState.LOST, out);
        failed(leg.holder());
        boolean others = holders().stream().anyMatch(holder -> !failures.containsKey(holder));
        boolean noneLeft = live().isEmpty();
        if (leg.shards() > 0 || others && noneLeft) {
            attemptAtMillis = nowMillis + (noneLeft ? 0 : TOGETHER_MILLIS);
        } else if (neverOpened && !open().isEmpty()) {
            awaitsFirstShardUntilMillis = nowMillis + FIRST_SHARD_MILLIS;
        }
    }

    private void failed(NodeId holder) {
        if (failedThisAttempt.add(holder)) {
            failures.merge(holder, 1, Integer::sum);
        }
    }

    /** A holder sent something false: nothing more is asked of it in this fetch. */
    void exclude(NodeId holder, String reason, long nowMillis) {
        trouble = reason;
        liars.add(holder);
        attemptAtMillis = Math.min(attemptAtMillis, nowMillis);
        if (holders().isEmpty()) {
            pause(nowMillis);
        }
    }

    /** A holder has answered that it does not have the capsule. */
    void denied(NodeId holder) {
        denials.merge(holder, 1, Integer::sum);
    }

    /** Closes the legs of a fetch that has to wait. None was asked for anything, and none has failed. */
    void suspend(Effects<StateEffect> out) {
        closeAll(out);
        attemptAtMillis = Long.MIN_VALUE;
        fruitlessAttempts = 0;
    }

    void closeAll(Effects<StateEffect> out) {
        legs.forEach(leg -> leg.close(LegState.CLOSED, out));
    }

    List<Leg> live() {
        return select(Leg::isLive);
    }

    List<Leg> open() {
        return select(Leg::isOpen);
    }

    /** Each plan asks for these lists many times, and a loop costs a fraction of a stream until the code is optimised. */
    private List<Leg> select(Predicate<Leg> wanted) {
        List<Leg> selected = new ArrayList<>(legs.size());
        for (Leg leg : legs) {
            if (wanted.test(leg)) {
                selected.add(leg);
            }
        }
        return selected;
    }

    /** Among how many legs a generation is divided. */
    int sharing(long nowMillis) {
        return Math.max(1, (firstOpenedAtMillis > nowMillis - STRAGGLER_MILLIS ? live() : open()).size());
    }

    List<Leg> endingAt(NodeId holder) {
        return select(leg -> leg.isLive() && leg.holder().equals(holder));
    }

    /** Returns whether no leg is open because routing has only paths that are too short for this fetch. */
    boolean awaitsPath() {
        return pathWait.reason().isPresent() && open().isEmpty();
    }

    /** Why {@link #maintain} has given up, and what to do. */
    String failure(String remedy) {
        if (isHeldByNobody() && offering().stream().anyMatch(parts.ranking()::isBanned)) {
            return "The capsule could not be fetched: only banned nodes are known to have it. Lift a ban, or wait for another holder.";
        }
        return "The capsule could not be fetched: "
                + (isHeldByNobody()
                        ? "no known holder has it. Ask somebody who has the content to publish it again."
                        : (trouble.isEmpty() ? "no holder answered" : trouble) + ". " + remedy);
    }

    /** What the circuits hide, and what reduces it: fewer legs than wanted, relays in common, few nodes. */
    String anonymity(boolean done) {
        if (direct.isChosen()) {
            return DirectLegs.anonymity(legs);
        }
        if (awaitsPath() && !done) {
            return pathWait.reason().orElseThrow() + ".";
        }
        List<Leg> known = legs.stream()
                .filter(leg -> !leg.way().path().isEmpty() && (leg.isLive() || live().isEmpty()))
                .toList();
        if (known.isEmpty()) {
            return "";
        }
        List<String> words = new ArrayList<>();
        // A small capsule may be whole before all of its legs have opened.
        long unneeded = done
                ? legs.stream()
                        .filter(leg -> leg.way().path().isEmpty() && leg.info().state() != LegState.LOST)
                        .count()
                : 0;
        long standing = known.size() + unneeded;
        if (standing < wanted) {
            words.add(standing + " of " + Plurals.count(wanted, "leg"));
        }
        List<String> told = known.stream().map(leg -> leg.way().anonymity()).toList();
        words.add(told.stream()
                .filter(text -> text.contains("reduced"))
                .findFirst()
                .orElse(told.getFirst()));
        List<NodeId> relays =
                known.stream().flatMap(leg -> leg.way().relays().stream()).toList();
        if (!live().isEmpty() && Set.copyOf(relays).size() < relays.size()) {
            words.add("legs share relays");
        }
        return String.join(", ", words);
    }

    /** What the newest circuit pays, for people; empty while there is none. */
    String fare() {
        return legs.reversed().stream()
                .map(leg -> leg.way().fare())
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    }

    List<LegInfo> infos() {
        return legs.stream().map(Leg::info).toList();
    }
}
