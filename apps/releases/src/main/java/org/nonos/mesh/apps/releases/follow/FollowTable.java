package org.nonos.mesh.apps.releases.follow;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.releases.signal.SignalInbox;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.RolloutFailure;
import org.nonos.mesh.rollout.RolloutInput;
import org.nonos.mesh.rollout.RolloutState;
import org.nonos.mesh.rollout.Sighting;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.rollout.writer.FollowSpec;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.ZoneLink;

/** The sites and seeds that a node follows, from its settings and from commands. Changes block, and fail with a {@link ZoneFailure}. */
public final class FollowTable {
    /** The settings can declare this many follows, and commands add none beyond it. */
    static final int MAX_FOLLOWS = 32;

    /** This many stopped follows keep their requirements and approvals, so that beginning one again does not weaken the server. */
    private static final int MAX_ENDED_FOLLOWS = 1_024;

    public static final String DORMANT =
            "This node was started for one command and ends with it, so it runs no follows; start it with mesh up.";

    /**
     * What the node's settings say about its follows.
     *
     * @param forOneCommand whether a command has started this node for its own work. Such a node may lack the usual settings, such as the
     *     declared follows and the revoked proofs, so it neither changes nor runs any follow
     * @param restored whether this is the first start after a restore. The stored follows may then lack a requirement that was added after the backup
     */
    public record Settings(
            List<FollowSpec> declared, boolean metered, boolean forOneCommand, boolean restored, boolean closedMesh) {

        public Settings(List<FollowSpec> declared, boolean metered, boolean forOneCommand) {
            this(declared, metered, forOneCommand, false, false);
        }
    }

    private final Map<LabelName, FollowLoops<NodeFollow>> follows = new ConcurrentHashMap<>();
    private final FollowParts parts;
    private final FollowClaims claims;
    private final EarlierRequirements earlierRequirements;
    private final boolean dormant;
    private volatile boolean running;

    /** Brings the stored follows into line with the declared ones. Nothing is served before {@link #start} has had it judged. */
    public FollowTable(
            ZoneContext context, LabelSource labels, CapsuleHost host, RowTable.Source tables, Settings settings) {
        RowTable<FollowRow> rows = tables.openConcealed("follows", FollowRow.FORMAT);
        this.parts = new FollowParts(
                context,
                labels,
                host,
                rows,
                tables.openConcealed("follow-candidates", FollowCopies.FORMAT),
                tables.openConcealed("follow-approvals", ReleaseJudge.FORMAT),
                tables.openConcealed(
                        "follows-restored", new RowFormat<Boolean>((_, out) -> out.u8(1), ByteReader::flag)),
                new SignalInbox(context.wallClock()),
                new AtomicReference<>(() -> {}),
                settings.metered(),
                settings.closedMesh());
        this.claims = new FollowClaims(host);
        this.earlierRequirements =
                new EarlierRequirements(tables.openConcealed("follow-requirements", EarlierRequirements.FORMAT));
        this.dormant = settings.forOneCommand();
        if (settings.restored()) {
            rows.keys().forEach(key -> parts.restored().put(key, true));
        }
        if (!dormant) {
            settings.declared().forEach(this::declare);
        }
        for (FollowRow stored : rows.values()
                .filter(it -> !follows.containsKey(it.spec().name()))
                .toList()) {
            if (stored.declared() && !dormant) {
                end(stored.spec());
            } else {
                open(stored);
            }
        }
    }

    /**
     * Gives options without a link the one that the follow has already, so that it stays with its zone. If only other follows know the zone's
     * name, the follow gets their link, and so outlives them.
     */
    private FollowSpec withKnownLink(FollowSpec spec) {
        Petname zone = spec.name().zone();
        return spec.linked(spec.link()
                .or(() -> Optional.ofNullable(follows.get(spec.name()))
                        .flatMap(it -> it.follow().spec().link()))
                .or(() -> linkOf(zone).filter(_ -> !parts.labels().isNamed(zone))));
    }

    private FollowRow changed(Optional<FollowRow> before, FollowSpec spec, boolean declared) {
        if (spec.terms().required().isEmpty()
                && before.filter(it -> !it.spec().terms().required().isEmpty()).isPresent()) {
            parts.host().log(spec.name().text() + " no longer requires a proof");
        }
        return before.map(it -> it.under(spec, declared, parts.context().nowMillis()))
                .orElseGet(() -> new FollowRow(spec, declared, RolloutState.EMPTY));
    }

    private void declare(FollowSpec entry) {
        Bytes32 key = FollowRow.key(entry.name());
        Optional<FollowRow> stored = parts.rows().get(key);
        Optional<FollowRow> commanded = stored.filter(it -> !it.declared());
        FollowSpec spec = earlierRequirements.inheritForEntry(entry, commanded.map(FollowRow::spec));
        FollowRow row = changed(stored, spec, true);
        // The next start must not take the command's follow over once more.
        commanded.ifPresent(_ -> parts.rows().put(key, row));
        open(row);
    }

    private void end(FollowSpec spec) {
        earlierRequirements.keep(spec);
        parts.rows().remove(FollowRow.key(spec.name()));
    }

    private FollowLoops<NodeFollow> open(FollowRow row) {
        FollowLoops<NodeFollow> loops = new FollowLoops<>(parts, new NodeFollow(parts, row));
        follows.put(row.spec().name(), loops);
        return loops;
    }

    public synchronized void start() {
        running = true;
        if (!dormant) {
            follows.values().forEach(FollowLoops::start);
            sweepRegularly();
        }
    }

    /** Releases the copies of follows that have ended. */
    synchronized void sweep() {
        try {
            claims.releaseAllBut(follows.keySet().stream().map(LabelName::text).collect(Collectors.toSet()));
            Set<Bytes32> folderKeys = claims.folders().map(FollowRow::keyOf).collect(Collectors.toSet());
            Set<Bytes32> keys = follows.keySet().stream().map(FollowRow::key).collect(Collectors.toSet());
            parts.candidates().keys().stream()
                    .filter(it -> !keys.contains(it) && !folderKeys.contains(it))
                    .toList()
                    .forEach(parts.candidates()::remove);
            parts.restored().keys().stream()
                    .filter(it -> !keys.contains(it))
                    .toList()
                    .forEach(parts.restored()::remove);
            for (RowTable<?> table : List.of(parts.ledgers(), earlierRequirements.rows())) {
                table.keys().stream()
                        .filter(it -> !keys.contains(it))
                        .skip(MAX_ENDED_FOLLOWS)
                        .toList()
                        .forEach(table::remove);
            }
        } catch (RolloutFailure | ZoneFailure _) {
            // The next sweep tries again.
        }
    }

    private void sweepRegularly() {
        if (running) {
            parts.context().executor().execute(() -> {
                sweep();
                parts.context().executor().afterMillis(Intervals.MINUTE, this::sweepRegularly);
            });
        }
    }

    public synchronized void stop() {
        running = false;
        follows.values().forEach(FollowLoops::close);
    }

    public boolean isRunning() {
        return running;
    }

    /** Returns whether the follows run, and each has named its copies to the state layer. */
    public boolean haveClaimed() {
        return running && follows.values().stream().allMatch(it -> it.follow().hasClaimed());
    }

    /** Returns whether the follows are only listed, because the node runs for one command. */
    public boolean isDormant() {
        return dormant;
    }

    /**
     * Begins a follow or replaces its options. A new follow is stored only if its label can be read and names a capsule. An existing one
     * takes new options even while its label has expired, and keeps its link unless they have another.
     *
     * @param dropRequirement whether a follow that requires a proof is to stop doing so; otherwise it keeps its requirement unless
     *     the new options have another, even if it was stopped in between
     */
    public FollowStatus put(FollowSpec asked, boolean dropRequirement) {
        requireChangeable(asked.name());
        FollowSpec spec = withKnownLink(asked);
        RolloutInput lookup;
        try {
            Sighting sighting = parts.labels().lookUp(spec, false).sighting();
            if (sighting.capsule().isEmpty() && !awaitsFirstRelease(spec)) {
                throw new ZoneFailure(
                        ZoneFailure.Reason.UNKNOWN_NAME,
                        RolloutFailure.noCapsule().sentence());
            }
            lookup = new RolloutInput.Sighted(sighting);
        } catch (ZoneFailure e) {
            FollowLoops<NodeFollow> before = follows.get(spec.name());
            if (before == null || !before.follow().spec().link().equals(spec.link())) {
                throw e;
            }
            lookup = new RolloutInput.LookupFailed(LabelFollow.ofLookup(e));
        }
        return put(spec, dropRequirement, lookup);
    }

    /** A missing label is usually a typing error. A seed may follow it if its publisher waits for a copy of its first release. */
    private boolean awaitsFirstRelease(FollowSpec spec) {
        Label label = spec.name().label();
        return !spec.terms().serves()
                && (parts.labels().hasNoLabels(spec)
                        || parts.labels()
                                .signals(spec)
                                .filter(signals -> parts.inbox().after(0).stream()
                                        .anyMatch(it -> signals.privateCandidateIn(it.record(), label)
                                                        .isPresent()
                                                || signals.candidateIn(it.record(), label)
                                                        .isPresent()))
                                .isPresent());
    }

    private synchronized FollowStatus put(FollowSpec asked, boolean dropRequirement, RolloutInput lookup) {
        Optional<FollowLoops<NodeFollow>> before = Optional.ofNullable(follows.get(asked.name()));
        if (before.isEmpty() && follows.size() >= MAX_FOLLOWS) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.LIMIT_REACHED,
                    "This node has reached its limit of " + MAX_FOLLOWS + " follows; stop one with mesh capsule stop.");
        }
        before.ifPresent(FollowLoops::close);
        Optional<FollowRow> old = before.map(it -> it.follow().row());
        FollowSpec spec = earlierRequirements.inheritForCommand(asked, old.map(FollowRow::spec), dropRequirement);
        FollowRow row = changed(old, spec, false);
        write(
                () -> {
                    parts.rows().put(FollowRow.key(spec.name()), row);
                    before.filter(it -> it.follow().status().waitsFor().isPresent())
                            .ifPresent(it -> it.follow().confirm());
                },
                old);
        if (old.filter(it -> !spec.terms().admitsAllOf(it.spec().terms())).isPresent()) {
            parts.host().withdraw(spec.name());
        }
        FollowLoops<NodeFollow> loops = open(row);
        loops.follow().driver().report(lookup);
        startIfRunning(loops);
        return loops.follow().status();
    }

    /** If the disk refuses a change, the follow that was closed for it goes on as it was. */
    private void write(Runnable change, Optional<FollowRow> closed) {
        try {
            change.run();
        } catch (ZoneFailure e) {
            closed.map(this::open).ifPresent(this::startIfRunning);
            throw e;
        }
    }

    private void startIfRunning(FollowLoops<NodeFollow> loops) {
        if (running && !dormant) {
            loops.start();
        }
    }

    public synchronized void remove(LabelName name) {
        requireUndeclared(name);
        FollowLoops<NodeFollow> loops = require(name);
        loops.close();
        write(() -> end(loops.follow().spec()), Optional.of(loops.follow().row()));
        follows.remove(name);
        parts.host().withdraw(name);
        sweep();
    }

    /** Reads the label now, and has a failed version tried again. */
    public void check(LabelName name) {
        FollowLoops<NodeFollow> loops = require(name);
        requireAwake();
        AllFollows.check(loops);
    }

    /** Lets a follow that was restored from a backup take new versions again. */
    public void confirm(LabelName name) {
        FollowLoops<NodeFollow> loops = require(name);
        loops.follow().confirm();
        loops.follow().driver().report(new RolloutInput.Retry());
        loops.wake();
    }

    Stream<FollowLoops<NodeFollow>> loops() {
        return follows.values().stream();
    }

    FollowParts parts() {
        return parts;
    }

    /** Sets what runs when a site or seed may have news for its publisher. The action must not block. */
    public void onSettled(Runnable action) {
        parts.onSettled().set(action);
    }

    /** Returns the inbox from which the follows take their signals. */
    public SignalInbox inbox() {
        return parts.inbox();
    }

    /** Returns the link that the follows have for a zone's name, unless they disagree about the zone. It does not block. */
    public Optional<ZoneLink> linkOf(Petname zone) {
        List<ZoneLink> links = follows.values().stream()
                .map(it -> it.follow().spec())
                .filter(it -> it.name().zone().equals(zone))
                .flatMap(it -> it.link().stream())
                .toList();
        return links.stream()
                .findFirst()
                .filter(first -> links.stream().allMatch(it -> it.address().equals(first.address())));
    }

    public FollowStatus status(LabelName name) {
        return require(name).follow().status();
    }

    /** Returns all follows in the order of their names. It does not block. */
    public List<FollowStatus> statuses() {
        return follows.values().stream()
                .map(it -> it.follow().status())
                .sorted(Comparator.comparing(FollowStatus::name))
                .toList();
    }

    Optional<FollowLoops<NodeFollow>> find(String name) {
        return follows.values().stream()
                .filter(it -> it.follow().id.equals(name))
                .findFirst();
    }

    FollowLoops<NodeFollow> require(LabelName name) {
        return Optional.ofNullable(follows.get(name))
                .orElseThrow(() -> new ZoneFailure(
                        ZoneFailure.Reason.NOT_FOUND,
                        "This node does not follow " + name.text() + "; mesh capsule ps lists its follows."));
    }

    private void requireChangeable(LabelName name) {
        requireAwake();
        requireUndeclared(name);
    }

    private void requireAwake() {
        if (dormant) {
            throw ZoneFailure.conflict(ErrorCodes.NEEDS_SETTING, DORMANT);
        }
    }

    private void requireUndeclared(LabelName name) {
        FollowLoops<NodeFollow> loops = follows.get(name);
        if (loops != null && loops.follow().status().declared()) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.CONFLICT,
                    "The setting mesh.gateway.follows declares " + name.text()
                            + "; change it there, and restart the node.");
        }
    }
}
