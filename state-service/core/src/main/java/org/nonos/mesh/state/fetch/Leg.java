package org.nonos.mesh.state.fetch;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.state.api.LegInfo;
import org.nonos.mesh.state.api.LegState;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.Way;
import org.nonos.mesh.state.fetch.GenerationWindow.Place;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.message.StreamMessage.Need;
import org.nonos.mesh.state.remote.Sessions;
import org.nonos.mesh.state.time.TimeOfDay;

/** One stream of a fetch: what it was asked for, and how it does. What an answer is worth is its user's business. */
final class Leg implements Sessions.SessionUser {

    /** A leg that needs longer for a shard has less than 22 kB/s. */
    private static final long FAST_SHARD_MILLIS = 3_000;

    /** Fewer bytes are no sign of life, or a holder could keep a leg with one byte now and then. */
    private static final int MIN_PROGRESS_BYTES = 2_048;

    private final int number;
    private final NodeId holder;
    private final boolean keptApart;
    private final User user;
    private final long session;
    private final Sessions sessions;
    private final TimeOfDay time;
    private final TreeMap<Integer, Request> asked = new TreeMap<>();
    private final LegPace pace = new LegPace();
    private final LegSupply supply = new LegSupply();
    private LegState state = LegState.OPENING;
    private Way way = Way.UNKNOWN;
    private long drainAtMillis = Long.MAX_VALUE;
    private long quietSinceMillis;
    private long progressAtMillis = Long.MIN_VALUE;
    private int progressBytes;
    private boolean fast;
    private Optional<String> pathRefusal = Optional.empty();
    private long fullAnswerMillis;
    private long pollMillis;
    private long fruitlessSinceMillis;
    private int requests;
    private int shards;

    private int batch;

    /** What a leg can be asked for. */
    sealed interface Want {
        /** The receipts that the manifest requires. */
        record Proofs() implements Want {}

        record Index(int page) implements Want {}

        record Shard(Place place) implements Want {}

        record Padding() implements Want {}

        /** Asks which generations the node offers. */
        record Supply(Need need, int page) implements Want {}
    }

    private record Request(Want want, long atMillis) {}

    /** Who uses the leg. */
    interface User {
        void legOpened(Leg leg, long nowMillis, Effects<StateEffect> out);

        void answered(Leg leg, Want want, StreamMessage answer, long nowMillis, Effects<StateEffect> out);

        void lied(Leg leg, String reason, long nowMillis, Effects<StateEffect> out);

        void lost(Leg leg, String reason, long nowMillis, Effects<StateEffect> out);
    }

    /** @param keptApart whether its circuit was to avoid nodes that others use */
    Leg(int number, NodeId holder, boolean keptApart, User user, Sessions sessions, TimeOfDay time, long nowMillis) {
        this.number = number;
        this.holder = holder;
        this.keptApart = keptApart;
        this.user = user;
        this.sessions = sessions;
        this.time = time;
        this.session = sessions.register(this);
        this.quietSinceMillis = nowMillis;
    }

    void ask(Want want, StreamMessage message, long nowMillis, Effects<StateEffect> out) {
        if (asked() == 0) {
            quietSinceMillis = nowMillis;
        }
        asked.put(message.request(), new Request(want, nowMillis));
        sessions.send(session, message, out);
    }

    int nextRequest() {
        requests++;
        return requests;
    }

    @Override
    public void opened(Way told, long nowMillis, Effects<StateEffect> out) {
        if (!told.path().isEmpty()) {
            way = told;
            drainAtMillis = told.drainAtMillis() == 0 ? Long.MAX_VALUE : time.steadyAt(told.drainAtMillis());
        }
        if (state == LegState.OPENING) {
            state = LegState.OPEN;
            quietSinceMillis = nowMillis;
            fruitlessSinceMillis = nowMillis;
            user.legOpened(this, nowMillis, out);
        }
    }

    @Override
    public void message(StreamMessage message, long nowMillis, Effects<StateEffect> out) {
        Request request = asked.remove(message.request());
        if (request == null) {
            user.lied(this, "unasked-reply", nowMillis, out);
            return;
        }
        if (request.want() instanceof Want.Supply) {
            pollMillis = nowMillis - request.atMillis();
        }
        // The short answers of a swarm say nothing about the rate, and must not hide that shards are overdue.
        if (!(request.want() instanceof Want.Supply)
                && !(message instanceof StreamMessage.Refused refused
                        && refused.refusal() == StreamMessage.Refusal.BUSY)) {
            if (message instanceof StreamMessage.Shard
                    || message instanceof StreamMessage.Padding
                    || message instanceof StreamMessage.Index) {
                // After a lost packet, TCP delivers much of the next answer at once, so one quick answer proves little.
                fast = quietMillis(nowMillis) < FAST_SHARD_MILLIS
                        && fullAnswerMillis + quietMillis(nowMillis) < 2 * FAST_SHARD_MILLIS;
                fullAnswerMillis = quietMillis(nowMillis);
            }
            pace.answered(nowMillis - request.atMillis(), quietMillis(nowMillis));
            quietSinceMillis = nowMillis;
        } else if (message instanceof StreamMessage.Refused) {
            progressAtMillis = nowMillis;
        }
        user.answered(this, request.want(), message, nowMillis, out);
    }

    @Override
    public void progressed(int bytes, long nowMillis) {
        progressBytes += bytes;
        if (progressBytes >= MIN_PROGRESS_BYTES) {
            progressBytes = 0;
            progressAtMillis = nowMillis;
        }
    }

    @Override
    public void garbage(String code, long nowMillis, Effects<StateEffect> out) {
        user.lied(this, code, nowMillis, out);
    }

    @Override
    public void pathRefused(String explanation) {
        pathRefusal = Optional.of(explanation);
    }

    /** Returns routing's explanation if the leg got no circuit because its path would have been too short. */
    Optional<String> pathRefusal() {
        return pathRefusal;
    }

    @Override
    public void ended(String reason, long nowMillis, Effects<StateEffect> out) {
        user.lost(this, reason, nowMillis, out);
    }

    /** Patience is its user's, who knows all legs. */
    @Override
    public void tick(long nowMillis, Effects<StateEffect> out) {}

    /** What it was asked for and has not brought; it is not waited for any more. */
    List<Want> giveUp() {
        List<Want> left = asked.values().stream().map(Request::want).toList();
        asked.clear();
        return left;
    }

    /** Ends the leg, if it has not ended. */
    void close(LegState how, Effects<StateEffect> out) {
        if (isLive()) {
            state = how;
            sessions.close(session, out);
        }
    }

    void drain() {
        state = LegState.DRAINING;
    }

    boolean isLive() {
        return switch (state) {
            case OPENING, OPEN, DRAINING -> true;
            case CLOSED, LOST, LIED -> false;
        };
    }

    boolean isOpen() {
        return state == LegState.OPEN;
    }

    boolean isDraining() {
        return state == LegState.DRAINING;
    }

    boolean isHeard() {
        return pace.isHeard();
    }

    boolean waits() {
        return !asked.isEmpty();
    }

    /** Counts the open requests, without a question about the node's supply. */
    int asked() {
        return asked.size() - (supply.isPolling() ? 1 : 0);
    }

    /** Returns whether the leg has been opening, or has owed an answer, for longer than the limit. */
    boolean isOverdue(long limitMillis, long nowMillis) {
        return (state == LegState.OPENING || waits()) && quietMillis(nowMillis) > limitMillis;
    }

    /** Returns the time since the leg opened or last delivered a shard. */
    long fruitlessMillis(long nowMillis) {
        return nowMillis - fruitlessSinceMillis;
    }

    /** Sets how many shards the fetch requests from this leg at once. */
    void askInBatches(int size) {
        batch = size;
    }

    /** Returns the size of the leg's batches, or 0 if the leg is not in a swarm. */
    int batch() {
        return batch;
    }

    LegSupply supply() {
        return supply;
    }

    long quietMillis(long nowMillis) {
        return nowMillis - quietSinceMillis;
    }

    /** Like {@link #quietMillis}, but the parts of an unfinished answer count too. */
    long silentMillis(long nowMillis) {
        return nowMillis - Math.max(quietSinceMillis, progressAtMillis);
    }

    /** Returns whether the leg's latest two full-sized answers came quickly. */
    boolean isFast() {
        return fast;
    }

    /** Returns how long the leg worked on its latest full-sized answer, or 0 before the first. */
    long fullAnswerMillis() {
        return fullAnswerMillis;
    }

    /** Returns whether the node's line is slow, and this leg has not shown otherwise. */
    boolean isOnSlowLine(long nowMillis) {
        return !fast && sessions.inflow().isSlow(nowMillis);
    }

    /** Returns how long the latest question about the node's supply took, or 0 before the first answer. */
    long pollMillis() {
        return pollMillis;
    }

    LegPace pace() {
        return pace;
    }

    void brought() {
        shards++;
        fruitlessSinceMillis = time.steadyMillis();
    }

    int shards() {
        return shards;
    }

    int number() {
        return number;
    }

    long session() {
        return session;
    }

    boolean isKeptApart() {
        return keptApart;
    }

    NodeId holder() {
        return holder;
    }

    /** When its circuit nears its end; never while that is not known. */
    long drainAtMillis() {
        return drainAtMillis;
    }

    Way way() {
        return way;
    }

    LegInfo info() {
        return new LegInfo(number, holder, way.path(), way.anonymity(), state, shards);
    }
}
