package org.nonos.mesh.discovery;

import java.util.List;
import java.util.Objects;
import org.nonos.mesh.discovery.DiscoveryEffect.Count;
import org.nonos.mesh.discovery.DiscoveryEffect.Penalise;
import org.nonos.mesh.discovery.DiscoveryEffect.Refused;
import org.nonos.mesh.discovery.DiscoveryEffect.SendFrame;
import org.nonos.mesh.discovery.DiscoveryEffect.Tally;
import org.nonos.mesh.protocol.bound.TokenBucket;
import org.nonos.mesh.protocol.bound.TokenBuckets;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.discovery.DialScope;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.discovery.Stamp;
import org.nonos.mesh.protocol.discovery.Unverified;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Decoded;

/** Linked peers tell each other of themselves and of others. {@link RecordExchange} words it. */
final class ExchangeChannel implements DiscoveryChannel {

    static final Channel NAME = new Channel("exchange");

    static final long OWN_RECORD_PUSH_MILLIS = 2_000;
    static final int RUMOUR_PEERS = 4;

    /** So many peers of a large mesh are asked, after a start, what they hold of this node. */
    static final int ECHO_PEERS = 16;

    private static final int FORGED_WEIGHT = 20;
    private static final int MALFORMED_WEIGHT = 10;

    private final SelfStatement self;
    private final Contacts contacts;
    private final BeaconIntake intake;
    private final RecordExchange exchange;
    private final ReachabilityVotes votes;
    private final HolePunching punching;
    private final OwnEcho echo;
    private final ClockComparison clocks;
    private final TokenBuckets<NodeId> answersPerPeer;
    private final TokenBucket rumours = new TokenBucket(4, 32, 0);
    private final Audience audience;
    private final SummaryTimer summaries;
    private long greeted;
    private long attachedAtMillis;
    private boolean hadRecord;
    private long pushOwnAtMillis = Long.MAX_VALUE;
    private long lastPushMillis = Long.MIN_VALUE / 2;

    ExchangeChannel(
            DiscoveryLimits limits,
            SelfStatement self,
            Contacts contacts,
            BeaconIntake intake,
            RecordExchange exchange,
            Audience audience,
            SummaryTimer summaries,
            ReachabilityVotes votes,
            HolePunching punching,
            OwnEcho echo,
            Alarms alarms) {
        this.punching = punching;
        this.self = self;
        this.contacts = contacts;
        this.intake = intake;
        this.exchange = exchange;
        this.audience = audience;
        this.summaries = summaries;
        this.votes = votes;
        this.echo = echo;
        this.clocks = new ClockComparison(alarms);
        this.answersPerPeer = new TokenBuckets<>(2, 16, limits.maxSources());
    }

    @Override
    public void take(DiscoveryInput input, Clocks now, Effects<DiscoveryEffect> out) {
        switch (input) {
            case DiscoveryInput.FrameIn it -> arrived(it, now, out);
            case DiscoveryInput.LinkUp it -> greet(it, now, out);
            case DiscoveryInput.LinkDown it -> {
                votes.forget(it.peer());
                audience.left(it.peer());
            }
            case DiscoveryInput.Attached _, DiscoveryInput.Detached _ -> {
                attachedAtMillis = now.steadyMillis();
                votes.clear();
                audience.clear();
                summaries.hurry(now.steadyMillis());
            }
            case DiscoveryInput.RecordSigned(NodeRecord own) -> renewed(own, now, out);
            default -> {
                // Another channel's.
            }
        }
    }

    // What this node says

    private void greet(DiscoveryInput.LinkUp it, Clocks now, Effects<DiscoveryEffect> out) {
        NodeId peer = it.peer();
        if (!contacts.isLinked(peer)) {
            return;
        }
        String host = SourceAddress.host(it.remoteAddress());
        audience.joined(peer, host, now.steadyMillis());
        if (!contacts.isCarried(peer)) {
            say(peer, new ExchangeMessage.Observed(host), out);
        }
        NodeRecord own = self.record();
        if (own != null) {
            say(peer, exchange.greeting(own, peer, now.wallMillis()), out);
        }
        greeted++;
        if (!contacts.isLargeMesh() || greeted <= ECHO_PEERS) {
            // The data folder may be an older copy: what the peer holds of this node says how far it was.
            say(peer, new ExchangeMessage.RecordRequest(List.of(Objects.requireNonNull(self.self()))), out);
        }
        if (contacts.hasEndedOutage(peer) || contacts.isProbed(peer)) {
            // The two may have been apart for long.
            say(peer, exchange.summary(now.wallMillis()), out);
            summaries.hurry(now.steadyMillis());
        }
    }

    private void renewed(NodeRecord own, Clocks now, Effects<DiscoveryEffect> out) {
        if (hadRecord) {
            pushOwnAtMillis =
                    Math.min(pushOwnAtMillis, Math.max(now.steadyMillis(), lastPushMillis + OWN_RECORD_PUSH_MILLIS));
        } else {
            hadRecord = true;
            lastPushMillis = now.steadyMillis();
            contacts.linked().forEach(peer -> say(peer, exchange.greeting(own, peer, now.wallMillis()), out));
        }
    }

    @Override
    public void work(Clocks now, Effects<DiscoveryEffect> out) {
        if (now.steadyMillis() >= pushOwnAtMillis) {
            pushOwnRecord(now, out);
        }
        if (summaries.due(now.steadyMillis())) {
            audience.choose(1, List.of(), now.steadyMillis()).forEach(peer -> {
                say(peer, exchange.summary(now.wallMillis()), out);
                exchange.missingVerified(self.self()).ifPresent(request -> say(peer, request, out));
            });
        }
    }

    @Override
    public long nextMillis(Clocks now) {
        return Math.min(pushOwnAtMillis, summaries.nextMillis());
    }

    private void pushOwnRecord(Clocks now, Effects<DiscoveryEffect> out) {
        pushOwnAtMillis = Long.MAX_VALUE;
        lastPushMillis = now.steadyMillis();
        NodeRecord own = self.record();
        if (own != null && !contacts.linked().isEmpty()) {
            ExchangeMessage.Item item = new ExchangeMessage.Item(own.encode(), List.of());
            out.add(new SendFrame(List.copyOf(contacts.linked()), new ExchangeMessage.Records(List.of(item))));
        }
    }

    private static void say(NodeId peer, ExchangeMessage message, Effects<DiscoveryEffect> out) {
        out.add(new SendFrame(List.of(peer), message));
    }

    // What peers say

    private void arrived(DiscoveryInput.FrameIn it, Clocks now, Effects<DiscoveryEffect> out) {
        if (!contacts.isLinked(it.peer())) {
            return;
        }
        switch (ExchangeMessage.decode(it.message(), it.payload())) {
            case Decoded.Ok<ExchangeMessage>(ExchangeMessage message) -> said(it.peer(), message, now, out);
            case Decoded.Refused<ExchangeMessage>(String code, String detail) -> {
                out.add(new Refused(code));
                out.add(new Penalise(it.peer(), code, MALFORMED_WEIGHT));
            }
        }
    }

    private void said(NodeId peer, ExchangeMessage message, Clocks now, Effects<DiscoveryEffect> out) {
        switch (message) {
            case ExchangeMessage.Records records -> {
                records.items().forEach(item -> record(peer, item, now, out));
                if (records.items().size() == ExchangeMessage.MAX_RECORDS) {
                    summaries.hurry(now.steadyMillis());
                }
            }
            case ExchangeMessage.RecordRequest request -> {
                if (mayAnswer(peer, now, out)) {
                    exchange.answer(request, peer, self.record(), now.wallMillis())
                            .forEach(answer -> say(peer, answer, out));
                }
            }
            case ExchangeMessage.Summary summary -> {
                audience.exchanged(peer, now.steadyMillis());
                if (mayAnswer(peer, now, out)) {
                    exchange.answer(summary, peer, self.self(), now.wallMillis())
                            .forEach(answer -> say(peer, answer, out));
                }
            }
            case ExchangeMessage.Observed observed -> observed(peer, observed.host(), out);
            case PunchMessage punch -> punching.said(peer, punch, now.steadyMillis(), out);
            case ExchangeMessage.Unknown unknown -> out.add(new Refused("unknown-message"));
        }
    }

    private void observed(NodeId peer, String host, Effects<DiscoveryEffect> out) {
        if (contacts.isCarried(peer)) {
            // It has seen no address, so this is made up.
            return;
        }
        punching.seenAt(peer, host);
        if (!contacts.isInbound(peer)) {
            votes.vote(peer, host, false);
            return;
        }
        List<String> before = votes.dialledHosts();
        votes.vote(peer, host, true);
        NodeRecord own = self.record();
        if (own != null && !before.equals(votes.dialledHosts())) {
            out.add(new DiscoveryEffect.OwnRecord(own, self.reachedAt(votes.dialledHosts())));
        }
    }

    private boolean mayAnswer(NodeId peer, Clocks now, Effects<DiscoveryEffect> out) {
        boolean may = answersPerPeer.take(peer, now.steadyMillis());
        if (!may) {
            out.add(new Refused("rate-limited"));
        }
        return may;
    }

    private void record(NodeId peer, ExchangeMessage.Item item, Clocks now, Effects<DiscoveryEffect> out) {
        Decoded<Unverified<NodeRecord>> peeked = NodeRecord.peek(item.record());
        if (peeked instanceof Decoded.Ok<Unverified<NodeRecord>>(Unverified<NodeRecord> it)) {
            NodeId subject = it.claim().nodeId();
            if (self.isSelf(subject)) {
                ownRecord(peer, it, now, out);
                return;
            }
            if (subject.equals(peer)) {
                clocks.overLink(peer, it.claim().stamp(), now);
            }
        }
        switch (intake.record(peer, peeked, now)) {
            case Decoded.Ok<NodeRecord>(NodeRecord record) -> learnt(peer, record, item, now, out);
            case Decoded.Refused<NodeRecord>(String code, String detail) -> {
                refused(peer, code, out);
                if (code.equals("duplicate")) {
                    peeked.asOptional()
                            .map(it -> contacts.get(it.claim().nodeId()))
                            .ifPresent(node -> toldAgain(peer, node, item, now, out));
                }
            }
        }
    }

    /** A distant peer may have brought the record first, without being believed about its private addresses. */
    private void toldAgain(
            NodeId peer, KnownNode node, ExchangeMessage.Item item, Clocks now, Effects<DiscoveryEffect> out) {
        String host = contacts.hostOf(peer);
        if (NearbyHosts.scopeOf(host) == DialScope.PUBLIC) {
            return;
        }
        List<String> before = node.dialEndpoints();
        node.vouchedBy(host, item.observed());
        if (!before.equals(node.dialEndpoints())) {
            contacts.changed(node, out);
            contacts.retry(node.id, now);
        }
    }

    private void ownRecord(NodeId peer, Unverified<NodeRecord> it, Clocks now, Effects<DiscoveryEffect> out) {
        switch (intake.ownRecord(peer, it, self.lastSequence(), now)) {
            case Decoded.Ok<NodeRecord>(NodeRecord record) -> echo.heard(record.stamp(), now);
            case Decoded.Refused<NodeRecord>(String code, String detail) -> {
                // The peer holds what this node has said last, or something older: as it should be.
                if (!code.equals("replayed")) {
                    refused(peer, code, out);
                }
            }
        }
    }

    private static void refused(NodeId peer, String code, Effects<DiscoveryEffect> out) {
        if (!code.equals("duplicate")) {
            out.add(new Refused(code));
        }
        if (code.equals("bad-signature")) {
            out.add(new Penalise(peer, "forged-record", FORGED_WEIGHT));
        }
    }

    private void learnt(
            NodeId peer, NodeRecord record, ExchangeMessage.Item item, Clocks now, Effects<DiscoveryEffect> out) {
        NodeId subject = record.nodeId();
        KnownNode known = contacts.get(subject);
        NodeId introducer = subject.equals(peer) ? null : peer;
        KnownNode node = known == null ? new KnownNode(subject, NAME, introducer, KnownNode.bucketOf(peer)) : known;
        boolean news = known == null ? contacts.hasRoomFor(node) && !wasThereBefore(record, now) : known.isNews(record);
        if (known != null && !known.facts().endpoints().equals(record.facts().endpoints())) {
            contacts.retry(subject, now);
        }
        boolean wasAway = known == null || known.isAbsent();
        node.accept(record, now.wallMillis());
        node.reportedAt(item.observed());
        node.vouchedBy(contacts.hostOf(peer), item.observed());
        if (known != null) {
            contacts.linkStands(node, now, out);
            contacts.changed(node, out);
            contacts.heard(subject);
        } else if (!contacts.admit(node, now, out)) {
            return;
        }
        out.add(new Count(Tally.RECORD_LEARNT));
        if (wasAway && !node.isAbsent() && contacts.isFormerPeer(subject)) {
            contacts.retry(subject, now);
            punching.returned(subject);
        }
        if (news && !node.isWithheld()) {
            summaries.hurry(now.steadyMillis());
            passOn(node, peer, now, out);
        }
    }

    /** After a start, all of a large mesh is new to this node, and to none of its peers. */
    private boolean wasThereBefore(NodeRecord record, Clocks now) {
        long upMillis = now.steadyMillis() - attachedAtMillis;
        return contacts.isLargeMesh()
                && now.wallMillis() - record.stamp().issuedAtMillis() > upMillis + Stamp.MAX_CLOCK_SKEW_MILLIS;
    }

    /** News goes on to a few peers at once; the summaries do the rest, and carry what is only renewed. */
    private void passOn(KnownNode node, NodeId from, Clocks now, Effects<DiscoveryEffect> out) {
        if (!rumours.take(now.steadyMillis())) {
            return;
        }
        List<NodeId> some = audience.choose(RUMOUR_PEERS, List.of(from, node.id), now.steadyMillis());
        if (!some.isEmpty()) {
            out.add(new SendFrame(some, exchange.news(node)));
        }
    }
}
