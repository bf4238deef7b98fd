package org.nonos.mesh.gateway.event;

import java.util.ArrayList;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.nonos.mesh.gateway.identity.HybridIdentity;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.core.Rows;
import org.nonos.mesh.protocol.gossip.OperatorEvent;

/** Decides what the node keeps of events and what it exchanges with peers. An operator event is stored before anybody hears of it. */
public final class EventCore implements LayerCore<EventInput, EventEffect> {

    /**
     * Supplies the facts about the node that can change while the node runs.
     *
     * @param savingTraffic says whether the node is near its monthly traffic limit, and so leaves the offered events for later
     * @param shortOfDisk says whether the disk has no room for what peers cause, so that their events are left for later too
     */
    public record Surroundings(BooleanSupplier closedMesh, BooleanSupplier savingTraffic, BooleanSupplier shortOfDisk) {
        boolean isClosed() {
            return closedMesh.getAsBoolean();
        }

        boolean postponesFetching() {
            return savingTraffic.getAsBoolean() || isShortOfDisk();
        }

        boolean isShortOfDisk() {
            return shortOfDisk.getAsBoolean();
        }
    }

    private final Journal journal;
    private final BatchTable table;
    private final JournalRepair repair;
    private final EventExchange exchange;
    private final SentKeys keys;
    private final OwnFeeds ownFeeds;
    private final Surroundings mesh;
    private long visibleId;
    private Optional<ClockDoubt> clockDoubt = Optional.empty();

    public EventCore(
            HybridIdentity own,
            RandomGenerator random,
            Journal journal,
            Rows rows,
            EventLimits limits,
            Surroundings mesh,
            Clocks now) {
        this.journal = journal;
        this.table = new BatchTable(own.classical().nodeId(), limits, journal, rows);
        this.repair = new JournalRepair(rows, journal, table);
        this.exchange = new EventExchange(own, table, repair, new MissedFeeds(journal, rows), rows, mesh);
        this.keys = new SentKeys(journal, rows);
        this.mesh = mesh;
        this.ownFeeds = new OwnFeeds(own, random, table, exchange, keys, limits, mesh, now.steadyMillis());
    }

    @Override
    public void step(EventInput input, Clocks clocks, Effects<EventEffect> out) {
        Step step = new Step(clocks, new ArrayList<>(), new ArrayList<>());
        if (journal.turnTo(clocks)) {
            table.redate();
        }
        take(input, step);
        journal.complete(step.writes());
        if (!step.writes().isEmpty()) {
            out.add(new EventEffect.Persist(step.writes()));
        }
        out.addAll(step.effects());
        long lastId = journal.lastId();
        if (lastId > visibleId) {
            visibleId = lastId;
            out.add(new EventEffect.Visible(lastId));
        }
    }

    private void take(EventInput input, Step step) {
        switch (input) {
            case EventInput.Report it
            when it.durable() && !mesh.isShortOfDisk() -> journal.store(it.activity(), step.writes());
            case EventInput.Report it -> journal.keepInMemory(it.activity());
            case EventInput.FromState it -> {
                it.activities().forEach(activity -> journal.store(activity, step.writes()));
                journal.moveStatePosition(it.position());
                step.answer(it.ask(), it.position());
            }
            case EventInput.Send it -> ownFeeds.send(it, step);
            case EventInput.Seal _ -> ownFeeds.seal(step);
            case EventInput.Repair it -> {
                repair.run(it, step);
                exchange.summariseToAll(step);
            }
            case EventInput.ListNewest it -> step.answer(it.ask(), table.newest(it.beforeId(), it.limit()));
            case EventInput.Gossiped it ->
                OperatorEvent.parse(it.event())
                        .asOptional()
                        .map(OperatorEvent::issuer)
                        .ifPresent(exchange::vouched);
            case EventInput.Established it -> table.reserveFor(it.nodes());
            case EventInput.LinkUp it -> exchange.linkUp(it.peer(), step);
            case EventInput.LinkDown it -> exchange.linkDown(it.peer());
            case EventInput.FrameIn it -> exchange.received(it.peer(), it.payload(), step);
            case EventInput.Tick it -> {
                repair.notice(it.damagedAtMillis(), step);
                expire(step);
                table.saveDeliveries(step.writes());
                exchange.tick(step);
            }
        }
    }

    private void expire(Step step) {
        journal.trim(step.writes());
        keys.trim(step.writes());
        int undelivered = table.expire(step.writes());
        if (undelivered > 0) {
            step.effects().add(new EventEffect.ExpiredUndelivered(undelivered));
        }
        Optional<ClockDoubt> doubt = ClockDoubt.of(journal.clock(), step.wallMillis());
        if (!doubt.equals(clockDoubt)) {
            clockDoubt = doubt;
            step.effects().add(new EventEffect.ClockDoubted(doubt));
        }
    }
}
