package org.nonos.mesh.state.reconcile;

import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.state.api.Limits;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateEffect.Behaviour;
import org.nonos.mesh.state.api.StateEffect.Observe;
import org.nonos.mesh.state.api.StateEffect.Refused;
import org.nonos.mesh.state.api.Timing;
import org.nonos.mesh.state.api.Way;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.intake.RecordIntake;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.message.StreamMessage.GetSketch;
import org.nonos.mesh.state.message.StreamMessage.GetTree;
import org.nonos.mesh.state.message.StreamMessage.Records;
import org.nonos.mesh.state.message.StreamMessage.RecordsReply;
import org.nonos.mesh.state.message.StreamMessage.Tree;
import org.nonos.mesh.state.remote.Sessions;
import org.nonos.mesh.state.sketch.SketchKey;

/**
 * One stream to a peer, over which this node learns what the peer has and it lacks: first what is missing ({@link
 * TreeSearch}), then the records themselves ({@link MissingRecords}). Several requests are under way at once; how many
 * there are in all is bounded, and what is left over is found by the next reconciliation.
 */
final class Reconciliation implements Sessions.SessionUser {

    /** Half of what a peer serves at once on a stream. */
    private static final int MOST_UNANSWERED = 8;

    private final NodeId peer;
    private final Parts parts;
    private final long startedAtMillis;
    private final MissingRecords missing;
    private final Map<Tree, TreeSearch> searches = new TreeMap<>();
    private final TreeMap<Integer, StreamMessage> unanswered = new TreeMap<>();
    private final Iterator<Phase> phases = List.of(Phase.values()).iterator();
    private Phase phase = phases.next();
    private long session;
    private boolean open;
    private boolean heard;

    /** Since when the peer owes an answer. */
    private long waitingSinceMillis;

    /** When the peer's allowance covers more of its receipts; never while nothing waits for that. */
    private long resumeAtMillis = Long.MAX_VALUE;

    private int requests;

    /** One after the other: a receipt has its place with its manifest, and a peer gives one batch of receipts at a time. */
    private enum Phase {
        SEARCH(MOST_UNANSWERED, null),
        MANIFESTS(MOST_UNANSWERED, Records.MANIFESTS),
        OFFERS(MOST_UNANSWERED, Records.HOLDERS),
        RECEIPTS(1, Records.RECEIPTS);

        private final int atOnce;
        private final @Nullable Records records;

        Phase(int atOnce, @Nullable Records records) {
            this.atOnce = atOnce;
            this.records = records;
        }
    }

    /** What a reconciliation needs of its node. */
    record Parts(
            Catalogue catalogue,
            RecordIntake intake,
            Sessions sessions,
            Limits limits,
            Timing timing,
            ProofAllowance allowance,
            Listener listener) {}

    /** Who is told how it ended. */
    interface Listener {
        void reconciled(NodeId peer, int learned, long nowMillis, Effects<StateEffect> out);

        void failed(NodeId peer, String reason, long nowMillis, Effects<StateEffect> out);
    }

    /**
     * @param trees those that differ
     * @param key for sketches; null to walk the trees instead
     */
    Reconciliation(NodeId peer, Parts parts, Set<Tree> trees, @Nullable SketchKey key, long nowMillis) {
        this.peer = peer;
        this.parts = parts;
        this.startedAtMillis = nowMillis;
        this.missing = new MissingRecords(
                peer,
                parts.catalogue(),
                parts.intake(),
                parts.allowance(),
                parts.limits().maxMissing());
        trees.forEach(tree ->
                searches.put(tree, new TreeSearch(tree, parts.catalogue().tree(tree), missing, key)));
    }

    void start(Effects<StateEffect> out) {
        session = parts.sessions().open(peer, this, out);
    }

    @Override
    public void opened(Way way, long nowMillis, Effects<StateEffect> out) {
        if (!open) {
            open = true;
            next(nowMillis, out);
        }
    }

    private void next(long nowMillis, Effects<StateEffect> out) {
        while (true) {
            if (phase == Phase.RECEIPTS && unanswered.isEmpty() && waitsForAllowance(nowMillis)) {
                return;
            }
            StreamMessage request = unanswered.size() < phase.atOnce ? nextRequest() : null;
            if (request != null) {
                send(request, nowMillis, out);
            } else if (!unanswered.isEmpty()) {
                return;
            } else if (phases.hasNext()) {
                phase = phases.next();
            } else {
                finish(nowMillis, out);
                return;
            }
        }
    }

    private void send(StreamMessage request, long nowMillis, Effects<StateEffect> out) {
        if (unanswered.isEmpty()) {
            waitingSinceMillis = nowMillis;
        }
        requests++;
        unanswered.put(request.request(), request);
        parts.sessions().send(session, request, out);
    }

    /** What costs the peer more than its allowance is left to the next reconciliation, unless it can go on soon. */
    private boolean waitsForAllowance(long nowMillis) {
        long waitMillis = missing.hasReceipts() ? parts.allowance().waitMillis(peer, nowMillis) : 0;
        if (waitMillis > parts.timing().replyMillis()) {
            missing.leaveReceipts();
        } else if (waitMillis > 0) {
            resumeAtMillis = nowMillis + waitMillis;
            return true;
        }
        return false;
    }

    private @Nullable StreamMessage nextRequest() {
        if (requests >= parts.limits().maxRequests()) {
            return null;
        }
        int number = requests + 1;
        if (phase.records != null) {
            return missing.next(number, phase.records);
        }
        for (TreeSearch search : searches.values()) {
            StreamMessage request = search.next(number);
            if (request != null) {
                return request;
            }
        }
        return null;
    }

    @Override
    public void message(StreamMessage message, long nowMillis, Effects<StateEffect> out) {
        heard = true;
        waitingSinceMillis = nowMillis;
        StreamMessage request = unanswered.remove(message.request());
        if (request == null) {
            lie("unasked-reply", nowMillis, out);
        } else if (take(request, message, nowMillis, out)) {
            next(nowMillis, out);
        } else {
            lie("false-reply", nowMillis, out);
        }
    }

    private boolean take(StreamMessage request, StreamMessage reply, long nowMillis, Effects<StateEffect> out) {
        return switch (request) {
            case GetTree(int _, Tree tree, List<?> _) -> take(tree, request, reply);
            case StreamMessage.GetRing _ -> missing.takeRing(reply, nowMillis, out);
            case GetSketch asked -> take(asked.tree(), request, reply);
            default ->
                reply instanceof StreamMessage.Refused
                        || (reply instanceof RecordsReply records && missing.take(request, records, nowMillis, out));
        };
    }

    private boolean take(Tree tree, StreamMessage request, StreamMessage reply) {
        TreeSearch search = searches.get(tree);
        return search != null && search.take(request, reply);
    }

    @Override
    public void garbage(String code, long nowMillis, Effects<StateEffect> out) {
        lie(code, nowMillis, out);
    }

    private void lie(String reason, long nowMillis, Effects<StateEffect> out) {
        out.add(new Refused(reason));
        out.add(new Observe(peer, Behaviour.FALSE_CONTENT, "state-" + reason));
        fail(reason, nowMillis, out);
    }

    @Override
    public void ended(String reason, long nowMillis, Effects<StateEffect> out) {
        parts.listener().failed(peer, reason, nowMillis, out);
    }

    @Override
    public void tick(long nowMillis, Effects<StateEffect> out) {
        if (!heard && nowMillis - startedAtMillis > parts.timing().openMillis()) {
            fail("no circuit to the peer came up in time", nowMillis, out);
        } else if (nowMillis >= resumeAtMillis) {
            resumeAtMillis = Long.MAX_VALUE;
            next(nowMillis, out);
        } else if (heard
                && !unanswered.isEmpty()
                && nowMillis - waitingSinceMillis > parts.timing().replyMillis()) {
            if (!parts.sessions().wasDelayedSince(waitingSinceMillis)) {
                out.add(new Observe(peer, Behaviour.SILENT, "state-silent"));
            }
            fail("the peer did not answer in time", nowMillis, out);
        }
    }

    private void fail(String reason, long nowMillis, Effects<StateEffect> out) {
        parts.sessions().close(session, out);
        parts.listener().failed(peer, reason, nowMillis, out);
    }

    private void finish(long nowMillis, Effects<StateEffect> out) {
        parts.sessions().close(session, out);
        parts.listener().reconciled(peer, missing.learned(), nowMillis, out);
    }
}
