package org.nonos.mesh.state.reconcile;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.Limits;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateEffect.Behaviour;
import org.nonos.mesh.state.api.StateEffect.Observe;
import org.nonos.mesh.state.api.StateEffect.Refused;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.Timing;
import org.nonos.mesh.state.api.Way;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.intake.RecordIntake;
import org.nonos.mesh.state.message.RootsFrame;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.message.StreamMessage.GetRing;
import org.nonos.mesh.state.message.StreamMessage.GetSketch;
import org.nonos.mesh.state.message.StreamMessage.GetTree;
import org.nonos.mesh.state.message.StreamMessage.Tree;
import org.nonos.mesh.state.remote.Sessions;
import org.nonos.mesh.state.sketch.SketchKey;
import org.nonos.mesh.state.tree.PrefixTree;

/**
 * One stream to a peer, over which this node learns what the peer has and it lacks. The search ({@link TreeSearch}) and the requests for
 * what it finds ({@link MissingRecords}) run side by side, for as long as they bring new records. The manifests come first, because most
 * receipts arrive as their companions and then need no search.
 */
final class Reconciliation implements Sessions.SessionUser {

    /** The search has priority for this fraction of the window, which keeps it ahead of the requests for records. */
    private static final int SEARCH_SHARE = 4;

    /** This bounds the keys and subtrees that can arrive after the search has paused. */
    private static final int MAX_OPEN_SEARCHES = 16;

    private static final long VERDICT_MILLIS = 60_000;

    private final NodeId peer;
    private final Parts parts;
    private final Plan plan;
    private final long startedAtMillis;
    private final MissingRecords missing;
    private final ReplyQueue replies;
    private final RequestWindow window = new RequestWindow();
    private final Map<Integer, StreamMessage> unanswered = new HashMap<>();
    private TreeSearch search;
    private SearchBudget budget;
    private Bookmarks unfinished;
    private boolean skippedReceipts;
    private long session;
    private boolean open;
    private boolean heard;
    private int requests;

    /** Since when the peer owes an answer. */
    private long waitingSinceMillis;

    /** The search of the receipts waits until then for the companions that other peers are sending. */
    private long receiptsDueMillis = Long.MAX_VALUE;

    /** What a reconciliation needs of its node. */
    record Parts(
            Catalogue catalogue,
            RecordIntake intake,
            Sessions sessions,
            Limits limits,
            Timing timing,
            ProofAllowance allowance,
            Sources sources,
            Listener listener) {}

    /**
     * @param theirs the roots that the peer has told last
     * @param growing whether its manifests have changed since the last reconciliation began
     * @param key for sketches; null to walk the trees instead
     */
    record Plan(
            RootsFrame theirs,
            boolean growing,
            Bookmarks from,
            @Nullable SketchKey key) {}

    /**
     * @param next where the next reconciliation begins
     * @param whole whether this one has looked at all that the peer has
     */
    record Outcome(int learned, Bookmarks next, boolean whole) {}

    /** Who is told how it ended. */
    interface Listener {
        void reconciled(Reconciliation done, Outcome outcome, long nowMillis, Effects<StateEffect> out);

        void failed(Reconciliation done, long nowMillis, Effects<StateEffect> out);
    }

    Reconciliation(NodeId peer, Parts parts, Plan plan, long nowMillis) {
        this.peer = peer;
        this.parts = parts;
        this.plan = plan;
        this.startedAtMillis = nowMillis;
        this.missing = new MissingRecords(peer, parts);
        this.replies = new ReplyQueue(peer, parts);
        this.unfinished = Bookmarks.start(plan.from().descending());
        this.search = searchOf(Tree.MANIFESTS, plan.theirs().manifests());
        this.budget = new SearchBudget(parts.limits(), missing);
    }

    private TreeSearch searchOf(Tree tree, Bytes32 theirRoot) {
        PrefixTree ours = parts.catalogue().tree(tree);
        TreeSearch begun = new TreeSearch(tree, ours, missing.wanted(tree), plan.from(), plan.key());
        if (ours.root().equals(theirRoot)) {
            begun.abandon();
        }
        return begun;
    }

    NodeId peer() {
        return peer;
    }

    long session() {
        return session;
    }

    boolean isDescending() {
        return plan.from().descending();
    }

    void start(Effects<StateEffect> out) {
        session = parts.sessions().open(peer, this, out);
        parts.sources().add(missing);
    }

    @Override
    public void opened(Way way, long nowMillis, Effects<StateEffect> out) {
        if (!open) {
            open = true;
            advance(nowMillis, out);
        }
    }

    private void advance(long nowMillis, Effects<StateEffect> out) {
        replies.dispatch(session, nowMillis, out);
        fillWindow(nowMillis, out);
        if (isIdle() && search.tree() == Tree.MANIFESTS && mayTurnToReceipts(nowMillis)) {
            turnToReceipts();
            fillWindow(nowMillis, out);
        }
        if (isIdle() && search.tree() == Tree.RECEIPTS) {
            noteUnfinished();
            boolean whole = plan.from().isAtStart()
                    && unfinished.isAtStart()
                    && !skippedReceipts
                    && !replies.hasDroppedReceipts();
            finish(new Outcome(missing.learned(), unfinished, whole), nowMillis, out);
        }
    }

    private boolean isIdle() {
        return window.isEmpty() && missing.backlog() == 0 && !missing.needsRings();
    }

    private boolean mayTurnToReceipts(long nowMillis) {
        receiptsDueMillis = Math.min(receiptsDueMillis, nowMillis + Sources.MAX_WAIT_MILLIS);
        return nowMillis >= receiptsDueMillis || !parts.sources().expectsCapsules();
    }

    private void turnToReceipts() {
        noteUnfinished();
        // A peer that is catching up has a scattered part of this node's receipts, and a search would visit all of them
        // in vain.
        skippedReceipts |= plan.growing() && search.peerLacksMuch();
        search = searchOf(Tree.RECEIPTS, plan.theirs().receipts());
        budget = new SearchBudget(parts.limits(), missing);
        if (skippedReceipts) {
            search.abandon();
        }
    }

    private void noteUnfinished() {
        unfinished = search.firstRank()
                .map(rank -> unfinished.with(search.tree(), rank))
                .orElse(unfinished);
    }

    private void fillWindow(long nowMillis, Effects<StateEffect> out) {
        if (parts.allowance().waitMillis(peer, nowMillis) > parts.timing().replyMillis()) {
            skippedReceipts = true;
            missing.leaveReceipts();
            if (search.tree() == Tree.RECEIPTS) {
                search.abandon();
            }
        }
        while (window.hasRoom()) {
            StreamMessage request = nextRequest(requests + 1, nowMillis);
            if (request == null) {
                return;
            }
            if (unanswered.isEmpty()) {
                waitingSinceMillis = nowMillis;
            }
            requests++;
            unanswered.put(request.request(), request);
            window.sent(request.request(), nowMillis);
            parts.sessions().send(session, request, out);
        }
    }

    private @Nullable StreamMessage nextRequest(int number, long nowMillis) {
        StreamMessage request = nextSearch(number, window.size() / SEARCH_SHARE);
        if (request == null) {
            request = missing.next(number, search.openRequests() > 0, nowMillis);
        }
        return request != null ? request : nextSearch(number, MAX_OPEN_SEARCHES);
    }

    private @Nullable StreamMessage nextSearch(int number, int maxOpen) {
        StreamMessage request = search.openRequests() < maxOpen && budget.allowsRequest() ? search.next(number) : null;
        if (request != null) {
            budget.spendRequest();
        }
        return request;
    }

    @Override
    public void message(StreamMessage message, long nowMillis, Effects<StateEffect> out) {
        heard = true;
        waitingSinceMillis = nowMillis;
        StreamMessage request = unanswered.remove(message.request());
        if (request == null) {
            lie("unasked-reply", nowMillis, out);
        } else if (take(request, message, nowMillis, out)) {
            advance(nowMillis, out);
        } else {
            lie("false-reply", nowMillis, out);
        }
    }

    private boolean take(StreamMessage request, StreamMessage reply, long nowMillis, Effects<StateEffect> out) {
        if (request instanceof GetTree || request instanceof GetSketch || request instanceof GetRing) {
            window.done(request.request(), nowMillis);
            return request instanceof GetRing ? missing.takeRing(reply, nowMillis, out) : search.take(request, reply);
        }
        Optional<UnverifiedReply> records = UnverifiedReply.of(request, reply);
        records.ifPresent(replies::add);
        return records.isPresent();
    }

    void verified(StateInput.Verified verdicts, long nowMillis, Effects<StateEffect> out) {
        ReplyQueue.Verifying sent = replies.take(verdicts.request());
        if (sent == null) {
            return;
        }
        window.done(verdicts.request(), nowMillis);
        if (missing.take(sent, verdicts, nowMillis, out)) {
            advance(nowMillis, out);
        } else {
            lie("false-reply", nowMillis, out);
        }
    }

    @Override
    public void garbage(String code, long nowMillis, Effects<StateEffect> out) {
        lie(code, nowMillis, out);
    }

    private void lie(String reason, long nowMillis, Effects<StateEffect> out) {
        out.add(new Refused(reason));
        out.add(new Observe(peer, Behaviour.FALSE_CONTENT, "state-" + reason));
        fail(nowMillis, out);
    }

    /** A long reconciliation outlives its circuit. The next one passes the finished subtrees quickly, because their hashes agree. */
    @Override
    public void ended(String reason, long nowMillis, Effects<StateEffect> out) {
        if (missing.learned() > 0) {
            finish(new Outcome(missing.learned(), plan.from(), false), nowMillis, out);
        } else {
            fail(nowMillis, out);
        }
    }

    @Override
    public void tick(long nowMillis, Effects<StateEffect> out) {
        if ((!heard
                        && parts.sessions()
                                .inflow()
                                .hasPassed(startedAtMillis + parts.timing().openMillis() + 1, nowMillis))
                || replies.awaitsVerdictSince(nowMillis - VERDICT_MILLIS)) {
            fail(nowMillis, out);
        } else if (heard
                && !unanswered.isEmpty()
                && parts.sessions()
                        .inflow()
                        .hasPassed(waitingSinceMillis + parts.timing().replyMillis() + 1, nowMillis)) {
            if (!parts.sessions().wasDelayedSince(waitingSinceMillis)) {
                out.add(new Observe(peer, Behaviour.SILENT, "state-silent"));
            }
            fail(nowMillis, out);
        } else if (open) {
            missing.wanted(search.tree()).reconsider();
            advance(nowMillis, out);
        }
    }

    private void fail(long nowMillis, Effects<StateEffect> out) {
        close(out);
        parts.listener().failed(this, nowMillis, out);
    }

    private void finish(Outcome outcome, long nowMillis, Effects<StateEffect> out) {
        close(out);
        parts.listener().reconciled(this, outcome, nowMillis, out);
    }

    private void close(Effects<StateEffect> out) {
        parts.sessions().close(session, out);
        parts.sources().remove(missing);
    }
}
