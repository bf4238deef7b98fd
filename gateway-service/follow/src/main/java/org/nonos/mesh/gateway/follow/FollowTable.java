package org.nonos.mesh.gateway.follow;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.nonos.mesh.gateway.zone.Intervals;
import org.nonos.mesh.gateway.zone.ZoneContext;
import org.nonos.mesh.gateway.zone.ZoneFailure;
import org.nonos.mesh.gateway.zone.store.RowTable;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.follow.LabelName;

/** All follows of a node, from its settings and from commands. Changes block, and fail with a {@link ZoneFailure}. */
public final class FollowTable {

    /** The settings can declare this many follows, and commands add none beyond it. */
    static final int MAX_FOLLOWS = 32;

    private final Map<LabelName, FollowLoops> follows = new ConcurrentHashMap<>();
    private final FollowParts parts;
    private volatile boolean running;

    /** Brings the stored follows into line with the declared ones, and serves what ran before. */
    public FollowTable(
            ZoneContext context,
            LabelSource labels,
            CapsuleHost host,
            RowTable.Source tables,
            List<FollowSpec> declared,
            boolean metered) {
        RowTable<FollowState> rows = tables.openConcealed("follows", FollowRows.FORMAT);
        this.parts = new FollowParts(context, labels, host, rows, new FollowPins(host, tables, this::needs), metered);
        for (FollowSpec spec : declared) {
            open(rows.get(FollowRows.key(spec.name()))
                    .map(it -> it.under(spec, true))
                    .orElseGet(() -> FollowState.begin(spec, true)));
        }
        for (FollowState stored : rows.values()
                .filter(it -> !follows.containsKey(it.spec().name()))
                .toList()) {
            if (stored.declared()) {
                rows.remove(FollowRows.key(stored.spec().name()));
            } else {
                open(stored);
            }
        }
    }

    private void open(FollowState state) {
        Rollout rollout = new Rollout(parts, state);
        follows.put(state.spec().name(), new FollowLoops(parts, rollout));
        try {
            rollout.resume();
        } catch (FollowFailure _) {
            // The node must start anyway. The rollout's first step tries again, and reports the failure.
        }
    }

    private boolean needs(Bytes32 capsule) {
        return follows.values().stream()
                .flatMap(it -> it.rollout().state().releases())
                .anyMatch(it -> it.capsule().equals(capsule));
    }

    public synchronized void start() {
        running = true;
        follows.values().forEach(FollowLoops::start);
        sweepRegularly();
    }

    void sweep() {
        parts.pins().sweep();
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
        follows.values().forEach(it -> {
            it.rollout().close();
            it.wake();
        });
    }

    public boolean isRunning() {
        return running;
    }

    /** Begins a follow or replaces its options. Nothing changes unless the label can be read and names a capsule. */
    public FollowStatus put(FollowSpec spec) {
        requireUndeclared(spec.name());
        LabelSource.Sighting sighting = parts.labels().lookUp(spec, false);
        if (sighting.capsule().isEmpty()) {
            throw new ZoneFailure(ZoneFailure.Reason.UNKNOWN_NAME, Rollout.NO_CAPSULE);
        }
        return put(spec, sighting);
    }

    private synchronized FollowStatus put(FollowSpec spec, LabelSource.Sighting sighting) {
        FollowLoops before = follows.get(spec.name());
        if (before == null && follows.size() >= MAX_FOLLOWS) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.CONFLICT,
                    "This node has reached its limit of " + MAX_FOLLOWS + " follows; stop one with mesh capsule stop.");
        }
        Rollout rollout;
        if (before == null) {
            rollout = new Rollout(parts, FollowState.begin(spec, false));
            rollout.saw(sighting);
        } else {
            rollout = before.rollout().replace(spec);
            before.wake();
        }
        FollowLoops loops = new FollowLoops(parts, rollout);
        follows.put(spec.name(), loops);
        if (running) {
            loops.start();
        }
        if (before != null) {
            rollout.saw(sighting);
        }
        return rollout.status();
    }

    public void remove(LabelName name) {
        synchronized (this) {
            requireUndeclared(name);
            FollowLoops loops = require(name);
            loops.rollout().remove();
            follows.remove(name);
            loops.wake();
        }
        sweep();
    }

    /** Reads the label now, and has a failed version tried again. */
    public void check(LabelName name) {
        FollowLoops loops = require(name);
        loops.rollout().lookUp(false);
        loops.rollout().retryNow();
        loops.wake();
    }

    /** Tells the follows of a manifest that gossip is bringing to every node. It does not block. */
    public void heardOf(String series, String capsuleId) {
        follows.values().forEach(it -> it.heardOf(series, capsuleId));
    }

    public FollowStatus status(LabelName name) {
        return require(name).rollout().status();
    }

    /** Returns all follows in the order of their names. It does not block. */
    public List<FollowStatus> statuses() {
        return follows.values().stream()
                .map(it -> it.rollout().status())
                .sorted(Comparator.comparing(FollowStatus::name))
                .toList();
    }

    FollowLoops require(LabelName name) {
        return Optional.ofNullable(follows.get(name))
                .orElseThrow(() -> new ZoneFailure(
                        ZoneFailure.Reason.NOT_FOUND,
                        "This node does not follow " + name.text() + "; mesh capsule ps lists its follows."));
    }

    private void requireUndeclared(LabelName name) {
        FollowLoops loops = follows.get(name);
        if (loops != null && loops.rollout().state().declared()) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.CONFLICT,
                    "The setting mesh.gateway.follows declares " + name.text()
                            + "; change it there, and restart the node.");
        }
    }
}
