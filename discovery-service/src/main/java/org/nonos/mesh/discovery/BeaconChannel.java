package org.nonos.mesh.discovery;

import java.util.List;
import java.util.Objects;
import org.nonos.mesh.discovery.DiscoveryEffect.Count;
import org.nonos.mesh.discovery.DiscoveryEffect.Refused;
import org.nonos.mesh.discovery.DiscoveryEffect.SendDatagram;
import org.nonos.mesh.discovery.DiscoveryEffect.Tally;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.discovery.Beacon;
import org.nonos.mesh.protocol.discovery.NeighbourDigest;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.discovery.Stamp;
import org.nonos.mesh.protocol.discovery.VouchedScore;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Decoded;

/** Datagrams to the local network, and to the addresses that the operator names: when to speak, and what is heard. */
final class BeaconChannel implements DiscoveryChannel {

    static final Channel NAME = new Channel("beacon");
    static final int MAX_DIGEST_NODES = 512;

    private final DiscoverySettings settings;
    private final SelfStatement self;
    private final Contacts contacts;
    private final BeaconTimer timer;
    private final BeaconIntake intake;
    private final OwnEcho echo;
    private final Alarms alarms;
    private final ClockComparison clocks;
    private final BeaconTargets targets;

    private List<String> told = List.of();
    private boolean attached;
    private boolean inTheWorks;

    BeaconChannel(
            DiscoverySettings settings,
            SelfStatement self,
            Contacts contacts,
            BeaconTimer timer,
            BeaconIntake intake,
            OwnEcho echo,
            Alarms alarms) {
        this.settings = settings;
        this.self = self;
        this.contacts = contacts;
        this.timer = timer;
        this.intake = intake;
        this.echo = echo;
        this.alarms = alarms;
        this.targets = new BeaconTargets(settings.unicastTargets());
        this.clocks = new ClockComparison(alarms);
    }

    @Override
    public void begin(Clocks now, Effects<DiscoveryEffect> out) {
        attached = true;
        targets.linksLost();
        timer.start(now.steadyMillis(), 0);
    }

    @Override
    public void take(DiscoveryInput input, Clocks now, Effects<DiscoveryEffect> out) {
        switch (input) {
            case DiscoveryInput.Detached it -> attached = false;
            case DiscoveryInput.LinkUp it -> targets.linkUp(it.peer(), it.remoteAddress());
            case DiscoveryInput.LinkDown it -> targets.linkDown(it.peer());
            case DiscoveryInput.Datagram(String source, byte[] payload) ->
                heard(SourceAddress.host(source), payload, now, out);
            case DiscoveryInput.BeaconSigned(byte[] beacon, boolean spoken) -> {
                inTheWorks = false;
                alarms.signed();
                if (attached) {
                    speak(beacon, spoken, out);
                }
            }
            case DiscoveryInput.BeaconUnsigned() -> {
                inTheWorks = false;
                alarms.signingFailed(now.steadyMillis());
                timer.ownNews(now.steadyMillis(), contacts.domainNodes());
            }
            default -> {
                // Another channel's.
            }
        }
    }

    // What is heard

    private void heard(String host, byte[] payload, Clocks now, Effects<DiscoveryEffect> out) {
        switch (intake.beacon(host, payload, now)) {
            case Decoded.Ok<Beacon>(Beacon beacon)
            when self.isSelf(beacon.facts().nodeId()) -> echo.heard(beacon.stamp(), now);
            case Decoded.Ok<Beacon>(Beacon beacon) -> heard(beacon, VouchedScore.ofBeacon(payload), host, now, out);
            case Decoded.Refused<Beacon>(String code, String detail) -> {
                if (code.equals("expired") || code.equals("from-the-future")) {
                    Beacon.peek(payload)
                            .asOptional()
                            .ifPresent(it -> clocks.refused(
                                    it.claim().facts().nodeId(), it.claim().stamp(), now));
                }
                out.add(new Refused(code));
            }
        }
    }

    private void heard(Beacon beacon, VouchedScore score, String host, Clocks now, Effects<DiscoveryEffect> out) {
        clocks.fresh(beacon.facts().nodeId(), beacon.stamp(), now);
        out.add(new Count(Tally.BEACON_HEARD));
        NodeId sender = beacon.facts().nodeId();
        KnownNode known = contacts.get(sender);
        boolean changed = known == null || !known.facts().reachesAs(beacon.facts());
        KnownNode node = known == null ? new KnownNode(sender, NAME, null, "from " + host) : known;
        boolean first = !node.heardByBeacon();
        node.accept(beacon, score, host, now.wallMillis());
        if (known != null) {
            contacts.changed(node, out);
        } else if (!contacts.admit(node, now, out)) {
            return;
        }
        if (first) {
            contacts.firstBeacon();
        }
        listen(beacon, changed, now);
        askForNewerRecord(node, beacon, out);
    }

    private void listen(Beacon beacon, boolean changed, Clocks now) {
        boolean knowsUs = beacon.knows().mayContain(Objects.requireNonNull(self.self()));
        if (knowsUs) {
            timer.heardConsistent();
        }
        if ((changed || !knowsUs) && contacts.isNewsworthy(beacon.facts().nodeId(), now)) {
            timer.news(now.steadyMillis(), contacts.domainNodes());
        }
    }

    private static void askForNewerRecord(KnownNode node, Beacon beacon, Effects<DiscoveryEffect> out) {
        NodeRecord record = node.record();
        boolean newer = beacon.recordHash() != null
                && (record == null || !beacon.recordHash().equals(record.hash()));
        if (newer && node.isLinked()) {
            List<NodeId> sender = List.of(node.id);
            out.add(new DiscoveryEffect.SendFrame(sender, new ExchangeMessage.RecordRequest(sender)));
        }
    }

    // What is said

    @Override
    public void work(Clocks now, Effects<DiscoveryEffect> out) {
        int domainNodes = contacts.domainNodes();
        long ceiling = contacts.isSettled()
                ? settings.timing().maxMillis()
                : settings.timing().unsettledMaxMillis();
        timer.ceiling(ceiling, now.steadyMillis(), domainNodes);
        if (mayBeacon()) {
            switch (timer.poll(now.steadyMillis(), domainNodes)) {
                case SPEAK -> sign(settings.multicast(), now, out);
                case STAY_SILENT -> {
                    out.add(new Count(Tally.BEACON_SUPPRESSED));
                    sign(false, now, out);
                }
                case NOTHING -> {
                    // Its moment has not come.
                }
            }
        }
    }

    @Override
    public long nextMillis(Clocks now) {
        return mayBeacon() ? timer.nextMillis() : Long.MAX_VALUE;
    }

    /** It names the record, so it waits for one that is being signed; and it is signed one at a time. */
    private boolean mayBeacon() {
        return !inTheWorks && !self.isInTheWorks();
    }

    private void sign(boolean spoken, Clocks now, Effects<DiscoveryEffect> out) {
        told = targets.next();
        if (!spoken && told.isEmpty()) {
            return;
        }
        long sequence = self.nextSequence(now.wallMillis(), out);
        long lifetimeSeconds = settings.timing().lifetimeSeconds(contacts.domainNodes());
        Stamp stamp = new Stamp(sequence, Math.max(0, now.wallMillis()), lifetimeSeconds);
        NodeRecord record = self.record();
        Beacon beacon = new Beacon(
                self.beaconFacts(),
                stamp,
                record == null ? null : record.hash(),
                NeighbourDigest.of(sequence, contacts.some(MAX_DIGEST_NODES)));
        inTheWorks = true;
        out.add(new DiscoveryEffect.SignBeacon(beacon, self.score(), spoken));
    }

    private void speak(byte[] beacon, boolean spoken, Effects<DiscoveryEffect> out) {
        if (spoken) {
            out.add(new SendDatagram(DiscoveryEffect.MULTICAST, beacon));
            out.add(new Count(Tally.BEACON_SENT));
        }
        told.forEach(target -> out.add(new SendDatagram(target, beacon)));
    }
}
