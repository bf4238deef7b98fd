package org.nonos.mesh.discovery;

import java.util.List;
import java.util.random.RandomGenerator;
import org.nonos.mesh.discovery.DiscoveryEffect.Count;
import org.nonos.mesh.discovery.DiscoveryEffect.Tally;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.FromAfar;
import org.nonos.mesh.protocol.core.LayerCore;

/**
 * Discovery's state machine. It finds nodes over several channels, each of which works without the others, and says whom to
 * dial.
 *
 * <p>This class routes inputs to the pieces that decide: the {@link DiscoveryChannel}s what to say and what to believe,
 * {@link Contacts} whom to keep, {@link DialPlanner} whom to dial.
 */
public final class DiscoveryCore implements LayerCore<DiscoveryInput, DiscoveryEffect> {

    private final DiscoverySettings settings;
    private final SelfStatement self;
    private final RecordTable table;
    private final RememberedPeers remembered;
    private final DialPlanner dials;
    private final Dialler dialler;
    private final Contacts contacts;
    private final BeaconTimer timer;
    private final Alarms alarms = new Alarms();
    private final ClockComparison clocks = new ClockComparison(alarms);
    private final OwnEcho echo;
    private final HolePunching punching;
    private final RecordRenewal ownRecord;
    private final List<DiscoveryChannel> channels;
    private final WakeUp wake = new WakeUp();
    private boolean attached;

    public DiscoveryCore(DiscoverySettings settings, RandomGenerator random, DiscoveryMemory memory) {
        DiscoveryLimits limits = settings.limits();
        this.settings = settings;
        this.self = new SelfStatement(settings, memory.reservedTo());
        this.table = new RecordTable(limits);
        this.remembered = new RememberedPeers(limits.maxRememberedPeers(), memory.peers());
        this.timer = new BeaconTimer(settings.timing(), random);
        this.dials = new DialPlanner(settings.targetLinks(), random);
        DiallablePeers diallable = new DiallablePeers(limits.maxRememberedPeers(), remembered, memory.diallable());
        this.dialler = new Dialler(dials, table, remembered, diallable, random);
        this.contacts = new Contacts(self, table, remembered, diallable, dials, dialler, alarms, settings);
        this.punching = new HolePunching(self, contacts, settings.targetLinks(), random);
        this.echo = new OwnEcho(self, timer, table, alarms);
        BeaconIntake intake = new BeaconIntake(table, self.realmTag(), limits);
        RecordExchange exchange = new RecordExchange(table, random);
        ReachabilityVotes votes = new ReachabilityVotes();
        this.ownRecord = new RecordRenewal(self, table, alarms, votes);
        this.channels = List.of(
                new MemoryChannel(self, contacts, remembered),
                new InvitationChannel(self, contacts, votes),
                new AirChannel(self, contacts),
                new ExchangeChannel(
                        limits,
                        self,
                        contacts,
                        intake,
                        exchange,
                        new Audience(table, random),
                        new SummaryTimer(table),
                        votes,
                        punching,
                        echo,
                        alarms),
                new BeaconChannel(settings, self, contacts, timer, intake, echo, alarms));
    }

    @Override
    public void step(DiscoveryInput input, Clocks now, Effects<DiscoveryEffect> out) {
        if (attached || !(input instanceof FromAfar)) {
            punching.take(input, now.steadyMillis(), out);
            take(input, now, out);
            channels.forEach(channel -> channel.take(input, now, out));
        }
        if (attached) {
            contacts.work(now, out);
            ownRecord.work(now, out);
            channels.forEach(channel -> channel.work(now, out));
            wake.at(nextMillis(now), now.steadyMillis()).ifPresent(out::add);
        }
    }

    private void take(DiscoveryInput input, Clocks now, Effects<DiscoveryEffect> out) {
        switch (input) {
            case DiscoveryInput.Tick tick -> wake.arrived(tick.wakeId());
            case DiscoveryInput.Attached it -> attached(it, now, out);
            case DiscoveryInput.Moved it -> {
                self.attached(it.self(), it.endpoints());
                timer.ownNews(now.steadyMillis(), table.heardByBeacon());
                dials.retryAll(now.steadyMillis());
                dialler.replan();
            }
            case DiscoveryInput.Detached it -> {
                contacts.dropLinks(now, out);
                attached = false;
                alarms.alone(now.steadyMillis());
            }
            case DiscoveryInput.LinkUp it -> {
                if (attached && !self.isSelf(it.peer())) {
                    contacts.linkUp(it, now, out);
                }
            }
            case DiscoveryInput.LinkDown it -> contacts.linkDown(it.peer(), it.reason(), now, out);
            case DiscoveryInput.DialFailed it -> {
                // The gateway also reports the dials of routing, and its own.
                if (dials.isPending(it.peer()) && !dialler.hasLeft(it.peer())) {
                    out.add(new Count(Tally.DIAL_FAILED));
                }
                contacts.dialFailed(it.peer(), it.reason(), now);
                clocks.dialFailed(it.peer(), it.reason(), now);
            }
            case DiscoveryInput.Advertise it -> {
                if (self.advertise(it) && attached) {
                    timer.ownNews(now.steadyMillis(), table.heardByBeacon());
                }
            }
            case DiscoveryInput.RoomMeasured it -> self.capacity().room(it.bytes());
            case DiscoveryInput.RateMeasured it -> self.capacity().carried(it.bytesPerSecond(), now.steadyMillis());
            case DiscoveryInput.Verified it -> table.verified(it.nodes());
            case DiscoveryInput.Scored it -> self.scored(it.score());
            case DiscoveryInput.Priced it -> self.priced(it.lowestFare());
            case DiscoveryInput.LayersFailed it -> self.withdrawOffersOf(it.failed());
            case DiscoveryInput.Retired it -> dialler.retire(it.nodes());
            case DiscoveryInput.SavingTraffic it -> self.saveTraffic(it.saving());
            case DiscoveryInput.OpenMirror it -> self.openMirror(it.open());
            case DiscoveryInput.AskStatus it -> out.add(new DiscoveryEffect.StatusAnswer(it.ask(), status(now)));
            case DiscoveryInput.AskBeacons it ->
                out.add(new DiscoveryEffect.BeaconsAnswer(it.ask(), BeaconSnapshot.of(settings, timer, table)));
            case DiscoveryInput.RecordSigned it -> ownRecord.signed(it.record(), out);
            case DiscoveryInput.RecordUnsigned it -> ownRecord.unsigned(now);
            case DiscoveryInput.OfChannel it -> {
                // Its channel takes it.
            }
        }
    }

    private void attached(DiscoveryInput.Attached it, Clocks now, Effects<DiscoveryEffect> out) {
        contacts.dropLinks(now, out);
        boolean changed = self.attached(it.self(), it.endpoints());
        echo.attached(now);
        if (!attached) {
            attached = true;
            alarms.attached(now.steadyMillis());
            channels.forEach(channel -> channel.begin(now, out));
        } else if (changed) {
            timer.ownNews(now.steadyMillis(), table.heardByBeacon());
        }
        dialler.replan();
    }

    private long nextMillis(Clocks now) {
        long next = contacts.nextMillis(now);
        for (DiscoveryChannel channel : channels) {
            next = Math.min(next, channel.nextMillis(now));
        }
        return next;
    }

    private DiscoveryStatus status(Clocks now) {
        long steadyMillis = now.steadyMillis();
        return new DiscoveryStatus(
                attached,
                table.size(),
                table.heardByBeacon(),
                dials.linkCount(),
                dials.pendingCount(),
                remembered.size(),
                timer.intervalMillis(),
                self.lastSequence(),
                alarms.lonelyMillis(steadyMillis),
                alarms.signingFails(),
                alarms.clockSuspect(steadyMillis, table.isLargeMesh()),
                alarms.clockAheadMillis(steadyMillis, table.isLargeMesh()),
                alarms.isIdentityElsewhere(steadyMillis),
                alarms.hasForgotten(steadyMillis),
                punching.portsVary());
    }
}
