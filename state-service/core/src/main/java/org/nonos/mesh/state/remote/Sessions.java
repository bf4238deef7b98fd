package org.nonos.mesh.state.remote;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateEffect.CloseSession;
import org.nonos.mesh.state.api.StateEffect.OpenSession;
import org.nonos.mesh.state.api.StateEffect.Refused;
import org.nonos.mesh.state.api.StateEffect.SendRequest;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.Way;
import org.nonos.mesh.state.message.StreamCodec;
import org.nonos.mesh.state.message.StreamMessage;

/** The streams that this node has opened to far nodes, and who uses each. */
public final class Sessions {

    /** Ticks come five times a second, so a longer gap shows that this node has been short of processor time. */
    private static final long MAX_TICK_GAP_MILLIS = 1_000;

    private final TreeMap<Long, SessionUser> users = new TreeMap<>();
    /** Holds how much of each session's unfinished answer {@link #inflow} has counted. */
    private final Map<Long, Integer> countedBytes = new HashMap<>();

    private final Inflow inflow = new Inflow();
    private long last;
    private long lateAfterMillis = Long.MAX_VALUE;
    private long delayedAtMillis = Long.MIN_VALUE;

    /** A reconciliation or a transfer. It closes its session itself, and hears nothing more of it then. */
    public interface SessionUser {
        /** Requests may be sent; comes again when more is known of the way. */
        void opened(Way way, long nowMillis, Effects<StateEffect> out);

        void message(StreamMessage message, long nowMillis, Effects<StateEffect> out);

        /** More bytes of an unfinished answer have arrived. */
        default void progressed(int bytes, long nowMillis) {}

        /** The far node sent what is no message. */
        void garbage(String code, long nowMillis, Effects<StateEffect> out);

        /** Routing has refused a path that is too short for this work, and says why. {@link #ended} follows. */
        default void pathRefused(String explanation) {}

        /** The stream is gone, by no wish of ours; the session is closed already. */
        void ended(String reason, long nowMillis, Effects<StateEffect> out);

        void tick(long nowMillis, Effects<StateEffect> out);
    }

    public long open(NodeId peer, SessionUser user, Effects<StateEffect> out) {
        long session = register(user);
        out.add(new OpenSession(session, peer));
        return session;
    }

    /** A session that is opened together with others. */
    public long register(SessionUser user) {
        last++;
        users.put(last, user);
        return last;
    }

    public void send(long session, StreamMessage message, Effects<StateEffect> out) {
        out.add(new SendRequest(session, StreamCodec.encode(message)));
    }

    public void close(long session, Effects<StateEffect> out) {
        countedBytes.remove(session);
        if (users.remove(session) != null) {
            out.add(new CloseSession(session));
        }
    }

    public void opened(StateInput.SessionOpened input, long nowMillis, Effects<StateEffect> out) {
        SessionUser user = users.get(input.session());
        if (user != null) {
            user.opened(input.way(), nowMillis, out);
        }
    }

    public void reply(StateInput.SessionReply input, long nowMillis, Effects<StateEffect> out) {
        SessionUser user = users.get(input.session());
        if (user == null) {
            return;
        }
        inflow.arrived(
                input.message().length - Objects.requireNonNullElse(countedBytes.remove(input.session()), 0),
                nowMillis);
        switch (StreamCodec.decode(input.message())) {
            case Decoded.Ok<StreamMessage>(StreamMessage message) -> user.message(message, nowMillis, out);
            case Decoded.Refused<StreamMessage>(String code, String ignoredDetail) -> {
                out.add(new Refused(code));
                user.garbage(code, nowMillis, out);
            }
        }
    }

    public void progress(StateInput.SessionProgress input, long nowMillis) {
        SessionUser user = users.get(input.session());
        if (user != null) {
            countedBytes.merge(input.session(), input.bytes(), Integer::sum);
            inflow.arrived(input.bytes(), nowMillis);
            inflow.trickled(nowMillis);
            user.progressed(input.bytes(), nowMillis);
        }
    }

    public Inflow inflow() {
        return inflow;
    }

    public void ended(StateInput.SessionEnded input, long nowMillis, Effects<StateEffect> out) {
        countedBytes.remove(input.session());
        SessionUser user = users.remove(input.session());
        if (user != null) {
            if (input.heldBack()) {
                user.pathRefused(input.reason());
            }
            user.ended(input.reason(), nowMillis, out);
        }
    }

    /** Returns whether this node's own slowness can explain why a far node has seemed silent since that time. */
    public boolean wasDelayedSince(long sinceMillis) {
        return delayedAtMillis > sinceMillis;
    }

    public void tick(long nowMillis, Effects<StateEffect> out) {
        if (nowMillis > lateAfterMillis) {
            delayedAtMillis = nowMillis;
        }
        lateAfterMillis = users.isEmpty() ? Long.MAX_VALUE : nowMillis + MAX_TICK_GAP_MILLIS;
        for (SessionUser user : List.copyOf(users.values())) {
            user.tick(nowMillis, out);
        }
    }

    public int open() {
        return users.size();
    }
}
