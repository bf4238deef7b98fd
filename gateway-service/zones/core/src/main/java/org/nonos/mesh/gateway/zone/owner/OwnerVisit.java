package org.nonos.mesh.gateway.zone.owner;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.nonos.mesh.gateway.zone.Intervals;
import org.nonos.mesh.gateway.zone.ZoneContext;
import org.nonos.mesh.gateway.zone.ZoneEvent;
import org.nonos.mesh.gateway.zone.ZoneFailure;
import org.nonos.mesh.gateway.zone.remote.HeadAnswers;
import org.nonos.mesh.gateway.zone.remote.HeadClient;
import org.nonos.mesh.gateway.zone.remote.MirrorClient;
import org.nonos.mesh.protocol.discovery.Contact;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.HeadSettings;
import org.nonos.mesh.zone.ZoneHead;

/** One visit to an owned zone: looks it up, renews it, places it, and only then tells the directories. */
final class OwnerVisit {
    private static final long RENEWAL_MILLIS = 7 * Intervals.DAY;

    /** A known holder is audited in one of so many full visits. */
    private static final int VISITS_PER_AUDIT = 32;

    /** While an update or a withdrawal is less than a day old and has not arrived. */
    private static final long URGENT_RETRY_MILLIS = 5 * Intervals.MINUTE;

    /** A head that lasts so much longer leaves later spot checks the time to notice a renewal that a mirror has kept to itself. */
    private static final long AMPLE_LIFE_MILLIS = 14 * Intervals.DAY;

    private final OwnerUpkeep owner;
    private final ZoneContext context;
    private final Bytes32 zone;
    private final HeadClient heads;
    private final MirrorClient.Progress progress;
    private final List<String> warnings = new ArrayList<>();
    private OwnedZone owned;
    private int directories;
    private boolean finished = true;
    private boolean asked = true;

    /** Whether every mirror that answers has the version and the key. */
    private boolean placed;

    private List<NodeId> absent = List.of();

    OwnerVisit(OwnerUpkeep owner, OwnedZone owned, MirrorClient.Progress progress) {
        this.owner = owner;
        this.context = owner.context;
        this.owned = owned;
        this.zone = owned.hash();
        this.heads = owner.heads(zone);
        this.progress = progress;
    }

    /**
     * Returns false if another visit should follow soon.
     *
     * @param justChanged the writer has looked the zone up, and somebody waits
     * @param undialled invited mirrors that could not be dialled just now
     */
    boolean run(boolean justChanged, Set<NodeId> undialled) {
        try {
            if (justChanged) {
                owner.settled.remove(zone);
                publish();
            } else if (!owned.name().isEmpty()
                    || context.confirmedMillis() < owned.head().expiresAtMillis()) {
                owner.scrubber.advance(owned.head());
                if (!staysSettled(undialled)) {
                    visitFully();
                }
            }
        } catch (ZoneFailure e) {
            warn(e.sentence());
        }
        owned = owner.store.require(zone);
        owner.store.deleteUnused(zone);
        owner.reviewHosting(owned, justChanged);
        ZoneStatus.State state = status().state();
        if (state == ZoneStatus.State.UNAVAILABLE) {
            warn(
                    hasPacks()
                            ? owner.hosting.limitSentence()
                            : "Neither this node nor a mirror that answers has the files; share them again.");
        } else if (state == ZoneStatus.State.WAITING) {
            warn("No mirror has this update yet, so readers still get version "
                    + owned.published().version()
                    + "; this node tries again while it runs. With --copies 0 it serves the files itself.");
        } else if (state == ZoneStatus.State.LOCAL && !hasPacks()) {
            warn("A part of this node's copy cannot be read; check the disk, and share the files again.");
        } else if (justChanged
                && state == ZoneStatus.State.LOCAL
                && owner.network.ring().directories(owned.head().zone()).size() > 1
                && !owner.hosting.services().awaitReachable(zone)) {
            warn("No other node can reach this one yet; the link works once one can.");
        }
        if (isLive() && asked) {
            owner.store.annotate(zone, it -> new ZoneNotes(it.title(), context.nowMillis()));
        }
        return finished;
    }

    /** Makes the spot check if one is due. */
    private boolean staysSettled(Set<NodeId> undialled) {
        Optional<SettledZones.Row> found = owner.settled.find(owned).filter(_ -> isIntact());
        if (found.isEmpty()) {
            return false;
        }
        SettledZones.Row row = found.get();
        boolean online = !owner.network.isOffline();
        if (online && !Collections.disjoint(undialled, owned.holders())) {
            return false;
        }
        boolean mayBeBack = owner.network.ring().isSmall() && !undialled.containsAll(row.absent());
        boolean renews = isDue(owned.head(), context.confirmedMillis());
        boolean due = renews || mayBeBack || owner.settled.isDue(zone, row);
        if (online && due && !passesSpotCheck(row, renews)) {
            return false;
        }
        asked = online && due;
        finished = online || !due;
        directories = row.directories();
        warnings.addAll(Placement.warningsOf(
                Stream.concat(row.absent().stream(), owned.holders().stream().filter(undialled::contains))
                        .toList()));
        return true;
    }

    private boolean passesSpotCheck(SettledZones.Row row, boolean renews) {
        SpotCheck check = new SpotCheck(heads, client(), owned.holders(), row);
        if (row.checksLeft() == 0
                || (renews && owned.head().expiresAtMillis() - context.nowMillis() < AMPLE_LIFE_MILLIS)
                || !check.passes()) {
            return false;
        }
        if (renews) {
            renew();
            if (!check.delivers(owned.head())) {
                return false;
            }
        }
        owner.settled.passed(owned, row);
        return true;
    }

    private void visitFully() {
        owner.settled.remove(zone);
        // Absent mirrors and directories catch up by themselves, so they are awaited only after a change.
        boolean recent = context.nowMillis() - owned.head().signedAtMillis() < Intervals.HOUR;
        repair(check());
        if (placed && isIntact() && (finished || !recent) && warnings.equals(Placement.warningsOf(absent))) {
            owner.settled.settle(owned, directories, absent);
            finished = true;
        }
    }

    private boolean isIntact() {
        return isLive()
                && hasPacks()
                && !owned.isWaiting()
                && !context.isMisdated(owned.head())
                && (!owned.holders().isEmpty() || owned.head().packs().isEmpty());
    }

    private void publish() {
        ZoneHead signed = owned.head();
        boolean places = isLive() && hasPacks();
        if (places) {
            place(List.of(), List.of());
        }
        if (owned.isWaiting()) {
            return;
        }
        announce(
                owner.network.ring().directories(signed.zone()),
                places && owned.head().equals(signed) ? List.of() : mirrors());
        if (isLive() && !places) {
            check();
        }
    }

    private HeadAnswers check() {
        HeadAnswers answers = heads.survey(owned.published(), mirrors());
        owned = owner.store.learn(zone, answers);
        if (context.isMisdated(owned.head())) {
            redate();
        }
        if (isDue(owned.head(), context.confirmedMillis())) {
            renew();
        }
        if (isLive()) {
            audit(answers);
        }
        if (owned.isWaiting()) {
            maintainPublished(answers);
        }
        ZoneHead head = owned.published();
        if (context.accepts(head)) {
            announce(
                    answers.lacking(head),
                    mirrors().stream()
                            .filter(node -> answers.answered(
                                            node, it -> !it.head().equals(head))
                                    || (head.isWithdrawn() && !answers.reached().contains(node)))
                            .toList());
        }
        return answers;
    }

    private void renew() {
        resign(owned.head().mirrors(), owned.lifetimeMillis());
        context.count(ZoneEvent.RENEWED);
    }

    /** Nobody accepts the head, and a renewal with the right date would rank below it. */
    private void redate() {
        change(old -> old.head().isWithdrawn()
                ? old.withdrawn(HeadWriter.signed(owner.store.withdrawal(old, old.head())))
                : old.with(HeadWriter.signed(old.key()
                        .publish(
                                Optional.of(old.head()),
                                old.content(),
                                settingsOf(old.head()),
                                context.nowMillis(),
                                context.random()))));
    }

    /** Keeps the earlier version alive, or stops waiting if its mirrors have lost it. */
    private void maintainPublished(HeadAnswers answers) {
        ZoneHead head = owned.published();
        if (answers.isLost(head)) {
            change(old -> old.mirroredAs(Optional.empty()));
        } else if (isDue(head, context.confirmedMillis())) {
            change(old -> old.withPublished(
                    HeadWriter.signed(old.key().renew(head, settingsOf(head), context.nowMillis(), context.random()))));
        }
    }

    private HeadSettings settingsOf(ZoneHead head) {
        return new HeadSettings(
                context.realm(), head.expiresAtMillis() - head.signedAtMillis(), head.copies(), head.mirrors());
    }

    private void repair(HeadAnswers answers) {
        if (isLive() && !hasPacks() && !owned.isOvertaken() && !owned.holders().isEmpty()) {
            owner.fetchPacks(owned.head(), answers);
        }
    }

    private void audit(HeadAnswers answers) {
        List<NodeId> claiming = answers.holding(owned.head());
        List<NodeId> passed = new ArrayList<>();
        List<NodeId> failed = new ArrayList<>();
        answers.holders(owned.head()).stream()
                .filter(node -> !node.equals(context.self()))
                .filter(node -> claiming.contains(node) || !mirrors().contains(node))
                .limit(HeadSettings.MAX_COPIES)
                .forEach(node -> {
                    boolean trusted =
                            owned.holders().contains(node) && context.random().nextInt(VISITS_PER_AUDIT) > 0;
                    (trusted || client().audit(node, context.random().nextLong()) == MirrorClient.Verdict.PASSED
                                    ? passed
                                    : failed)
                            .add(node);
                });
        setHolders(passed);
        if (hasPacks()) {
            place(passed, failed);
        }
    }

    private void place(List<NodeId> holders, List<NodeId> excluded) {
        Placement placement =
                new Placement(client(), owner.tickets, holders, Optional.ofNullable(owner.earlyUploads.get(zone)));
        placement.run(excluded, progress);
        warnings.addAll(placement.warnings);
        finished &= !placement.isUnfinished();
        setHolders(placement.holders);
        placed = owner.deposits.deposit(owned, holders, heads.isolation()) && !placement.awaitsFetches();
        finished &= placed;
        absent = placement.absent();
        // Having reached nobody may be this node's own fault, and is no reason to drop mirrors from the head.
        List<NodeId> named = placement.named();
        long leftMillis = owned.head().expiresAtMillis() - context.nowMillis();
        if (!placement.holders.isEmpty()
                && !Set.copyOf(named).equals(Set.copyOf(owned.head().mirrors()))
                && leftMillis > 0) {
            resign(named, isRenewed() ? owned.lifetimeMillis() : Math.min(leftMillis, owned.lifetimeMillis()));
        }
    }

    private void announce(List<NodeId> lacking, Collection<NodeId> mirrors) {
        List<NodeId> contacts =
                owner.tickets.contactsFor(owned).stream().map(Contact::node).toList();
        Set<NodeId> stored = heads.put(owned.published(), List.of(), lacking, mirrors, contacts);
        List<NodeId> all = owner.network.ring().directories(owned.head().zone());
        directories = (int) all.stream()
                .filter(node -> stored.contains(node) || !lacking.contains(node))
                .count();
        if (directories == 0) {
            warn("No directory has taken this change yet; this node tries again while it runs.");
        }
        // A mirror may still have a version from before the zone did without mirrors.
        boolean unheard = owned.mirrors().isEmpty()
                && !owned.name().isEmpty()
                && !owner.tickets.all().isEmpty()
                && directories <= (all.contains(context.self()) ? 1 : 0);
        if (owned.head().isWithdrawn() && (unheard || !stored.containsAll(mirrors))) {
            warn("Not every mirror has confirmed, so the link may still work; this node tries again while it runs.");
        }
        finished &= directories > Math.max(1, all.size() / 2);
    }

    private void resign(List<NodeId> mirrors, long lifetimeMillis) {
        change(old -> old.with(HeadWriter.signed(old.key()
                .renew(
                        old.head(),
                        new HeadSettings(
                                context.realm(), lifetimeMillis, old.head().copies(), mirrors),
                        context.nowMillis(),
                        context.random()))));
    }

    private void setHolders(Collection<NodeId> holders) {
        change(old -> old.heldBy(new TreeSet<>(holders)));
    }

    private void change(UnaryOperator<OwnedZone> change) {
        owned = owner.store.update(zone, old -> {
            if (!old.head().equals(owned.head())) {
                throw replaced();
            }
            return change.apply(old);
        });
    }

    static ZoneFailure replaced() {
        return new ZoneFailure(ZoneFailure.Reason.CONFLICT, "A later change has replaced this one.");
    }

    private void warn(String sentence) {
        warnings.add(sentence);
        finished = false;
    }

    private List<NodeId> mirrors() {
        return owned.mirrors();
    }

    private MirrorClient client() {
        return new MirrorClient(context, owner.network, heads.isolation(), owner.store.packs(), owned.head());
    }

    private boolean isLive() {
        return owned.head().isLive(context.nowMillis());
    }

    private boolean isRenewed() {
        return !owned.name().isEmpty() && !owned.head().isWithdrawn();
    }

    private boolean hasPacks() {
        return owner.store.packs().hasAll(owned.head());
    }

    /** Half of the interval to all of it, by the head's hash, so that an owner's zones are not renewed together. */
    private static long renewalAtMillis(ZoneHead head) {
        long half =
                Math.clamp((head.expiresAtMillis() - head.signedAtMillis()) / 4, Intervals.SECOND, RENEWAL_MILLIS / 2);
        return head.signedAtMillis() + half + Math.floorMod(head.hash().start(), half);
    }

    private boolean isDue(ZoneHead head, long nowMillis) {
        return isRenewed() && nowMillis >= renewalAtMillis(head);
    }

    /** Whether there is something to do, should the clock be right. */
    boolean needsClock() {
        long now = context.nowMillis();
        return isDue(owned.published(), now)
                || owned.head().isPostdated(now)
                || now >= owned.head().expiresAtMillis();
    }

    ZoneStatus status() {
        return ZoneStatus.of(owned, owner.hosting.serves(zone), context.nowMillis(), directories, warnings);
    }

    long usualDelayMillis() {
        if (owned.isWaiting() || (owned.head().isWithdrawn() && !warnings.isEmpty())) {
            return context.nowMillis() - owned.head().signedAtMillis() < Intervals.DAY
                    ? URGENT_RETRY_MILLIS
                    : Intervals.HOUR;
        }
        return isLive() ? Intervals.HOUR : Intervals.DAY;
    }

    /** Until the head is to be renewed, or expires. */
    long latestDelayMillis() {
        long leftMillis =
                (isRenewed() ? renewalAtMillis(owned.published()) : owned.head().expiresAtMillis())
                        - context.nowMillis();
        return leftMillis > 0 ? leftMillis : Intervals.HOUR;
    }
}
