package org.nonos.mesh.apps.releases.signal;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.apps.sharing.zone.owner.OwnerStore;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.rollout.signal.ZoneSignals;
import org.nonos.mesh.zone.Label;

/**
 * Finds a second copy of a release before its label moves. Each call of the publisher starts the signal and the audits that are due, and
 * returns what is known. Nothing is stored, and the work ends when the calls do.
 */
public final class CandidateService {

    private static final int MAX_CANDIDATES = 64;
    private static final int MAX_HOLDERS = 64;
    private static final int MAX_PARALLEL_AUDITS = 4;
    private static final long RENEWAL_MILLIS = 3 * Intervals.MINUTE;
    private static final long RETRY_MILLIS = 10 * Intervals.SECOND;

    /** An audit's result counts for this long, and then the node is asked again. */
    private static final long AUDIT_LIFE_MILLIS = 5 * Intervals.SECOND;

    /**
     * @param offers the number of other nodes that say that they have the capsule
     * @param copies those among them that have just passed an audit
     * @param unaccepted the nodes whose offers do not count
     */
    public record Progress(
            boolean labelExists,
            boolean announced,
            long uploadedBytes,
            int offers,
            List<NodeId> copies,
            List<NodeId> unaccepted) {}

    private record Key(LabelName name, Bytes32 capsule) {}

    private record Audit(boolean passed, long untilMillis) {
        static final Audit NONE = new Audit(false, Long.MIN_VALUE);
    }

    private final ZoneContext context;
    private final OwnerStore zones;
    private final SignalSender sender;
    private final HolderClient client;
    private final Map<Key, Candidate> candidates = Collections.synchronizedMap(new BoundedMap<>(MAX_CANDIDATES));

    public CandidateService(OwnerStore zones, SignalSender sender) {
        this.context = sender.context();
        this.zones = zones;
        this.sender = sender;
        this.client = sender.client();
    }

    /** @param counts says whose copies count. Only a node with the zone's link can have a private capsule */
    public Progress propose(LabelName name, Bytes32 capsule, boolean isPrivate, Predicate<NodeId> counts) {
        List<NodeId> offering = client.holders(capsule).stream()
                .filter(it -> !it.equals(context.self()))
                .toList();
        List<NodeId> others = offering.stream().filter(counts).toList();
        Optional<OwnedZone> zone =
                zones.named(name.zone()).filter(it -> !it.head().isWithdrawn());
        Candidate candidate = candidates.computeIfAbsent(new Key(name, capsule), Candidate::new);
        zone.ifPresent(it -> candidate.signalIfDue(it, isPrivate));
        List<NodeId> copies = candidate.audit(others);
        return new Progress(
                zone.filter(it -> it.content().labels().containsKey(name.label()))
                        .isPresent(),
                candidate.announced,
                client.uploadedBytes(capsule),
                others.size(),
                copies,
                offering.stream().filter(counts.negate()).toList());
    }

    private final class Candidate {

        private final Key key;
        private final Map<NodeId, Audit> audits = new BoundedMap<>(MAX_HOLDERS);
        private final Set<NodeId> asking = new HashSet<>();
        private volatile boolean announced;
        private long signalledAtMillis = context.steadyMillis() - RENEWAL_MILLIS;

        Candidate(Key key) {
            this.key = key;
        }

        synchronized void signalIfDue(OwnedZone zone, boolean isPrivate) {
            // The seed of a new label may be joining the mesh just now, and gossip does not repeat what it has missed.
            boolean hasFollowers =
                    zone.content().labels().containsKey(key.name().label());
            if (context.steadyMillis() - signalledAtMillis
                    >= (announced && hasFollowers ? RENEWAL_MILLIS : RETRY_MILLIS)) {
                signalledAtMillis = context.steadyMillis();
                context.executor().execute(() -> announced = signal(zone, isPrivate));
            }
        }

        private boolean signal(OwnedZone zone, boolean isPrivate) {
            Label label = key.name().label();
            return isPrivate
                    ? sender.send(ZoneSignals.source(zone.key(), context.self(), sender.untilCycle()))
                            && sender.send(
                                    ZoneSignals.privateCandidate(zone.key(), label, key.capsule(), sender.untilCycle()))
                    : sender.send(ZoneSignals.candidate(zone.key(), label, key.capsule(), sender.untilCycle()));
        }

        /** Returns the holders that have just passed. They take turns, so that false offers cannot keep a true one from being tested. */
        synchronized List<NodeId> audit(List<NodeId> holders) {
            long nowMillis = context.steadyMillis();
            List<NodeId> due = holders.stream()
                    .filter(it -> !asking.contains(it) && last(it).untilMillis() <= nowMillis)
                    .sorted(Comparator.comparingLong(it -> last(it).untilMillis()))
                    .limit(MAX_PARALLEL_AUDITS - asking.size())
                    .toList();
            asking.addAll(due);
            due.forEach(node -> context.executor().execute(() -> audited(node, client.audit(node, key.capsule()))));
            return holders.stream()
                    .filter(it -> last(it).passed() && last(it).untilMillis() > nowMillis)
                    .toList();
        }

        private Audit last(NodeId node) {
            return audits.getOrDefault(node, Audit.NONE);
        }

        private synchronized void audited(NodeId node, boolean passed) {
            asking.remove(node);
            audits.put(node, new Audit(passed, context.steadyMillis() + AUDIT_LIFE_MILLIS));
        }
    }
}
