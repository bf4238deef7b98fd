package org.nonos.mesh.state.remote;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.Way;
import org.nonos.mesh.state.message.StreamMessage;

/** A few requests to one far node, on a stream of their own. */
public final class Inquiry implements Sessions.SessionUser {

    /** Told once. */
    public interface Listener {

        /** @param replies one for each request, whatever they are worth; none where not all came */
        void ended(List<StreamMessage> replies, Effects<StateEffect> out);
    }

    private final Sessions sessions;
    private final List<StreamMessage> requests;
    private final long deadlineMillis;
    private final Listener listener;
    private final List<StreamMessage> replies = new ArrayList<>();

    private long session;
    private boolean sent;
    /** Opens the leg once more, and is null if that has happened or the inquiry has no leg. */
    private @Nullable Consumer<Effects<StateEffect>> reopen;

    private Predicate<Way> acceptable = _ -> true;
    private Optional<String> heldBack = Optional.empty();

    public Inquiry(Sessions sessions, List<StreamMessage> requests, long deadlineMillis, Listener listener) {
        this.sessions = sessions;
        this.requests = requests;
        this.deadlineMillis = deadlineMillis;
        this.listener = listener;
    }

    /** Over any other way nothing is sent, and the inquiry ends without replies. */
    public Inquiry onlyOver(Predicate<Way> ways) {
        acceptable = ways;
        return this;
    }

    public void start(NodeId node, Effects<StateEffect> out) {
        session = sessions.open(node, this, out);
    }

    /** Asks over a circuit of the kind that fetches of this secrecy use. */
    public void startOnLeg(NodeId node, Secrecy secrecy, Effects<StateEffect> out) {
        reopen = effects -> openLeg(node, secrecy, effects);
        openLeg(node, secrecy, out);
    }

    private void openLeg(NodeId node, Secrecy secrecy, Effects<StateEffect> out) {
        sent = false;
        session = sessions.register(this);
        out.add(new StateEffect.OpenLegs(
                List.of(new StateEffect.LegOpening(session, node)), List.of(), FareOrder.USUAL, secrecy));
    }

    /** Returns routing's explanation if the inquiry has ended because its path would have been too short. */
    public Optional<String> heldBack() {
        return heldBack;
    }

    /** The listener is not told. */
    public void cancel(Effects<StateEffect> out) {
        sessions.close(session, out);
    }

    @Override
    public void opened(Way way, long nowMillis, Effects<StateEffect> out) {
        if (!sent && !acceptable.test(way)) {
            end(List.of(), out);
        } else if (!sent) {
            sent = true;
            requests.forEach(request -> sessions.send(session, request, out));
        }
    }

    @Override
    public void message(StreamMessage message, long nowMillis, Effects<StateEffect> out) {
        replies.add(message);
        if (replies.size() == requests.size()) {
            end(replies, out);
        }
    }

    @Override
    public void garbage(String code, long nowMillis, Effects<StateEffect> out) {
        end(List.of(), out);
    }

    @Override
    public void pathRefused(String explanation) {
        heldBack = Optional.of(explanation);
    }

    /** A leg may come from routing's pool, and the gateway gives such a circuit up after a second of silence. */
    @Override
    public void ended(String reason, long nowMillis, Effects<StateEffect> out) {
        Consumer<Effects<StateEffect>> again = reopen;
        reopen = null;
        if (again != null && sent && replies.isEmpty()) {
            again.accept(out);
        } else {
            end(List.of(), out);
        }
    }

    @Override
    public void tick(long nowMillis, Effects<StateEffect> out) {
        if (sessions.inflow().hasPassed(deadlineMillis, nowMillis)) {
            end(List.of(), out);
        }
    }

    private void end(List<StreamMessage> all, Effects<StateEffect> out) {
        cancel(out);
        listener.ended(all, out);
    }
}
