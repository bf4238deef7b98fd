package org.nonos.mesh.state.fetch;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.intake.PrivateIntake;
import org.nonos.mesh.state.intake.RecordIntake.Result;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.message.StreamMessage.GetAbout;
import org.nonos.mesh.state.message.StreamMessage.GetRecords;
import org.nonos.mesh.state.message.StreamMessage.Records;
import org.nonos.mesh.state.message.StreamMessage.RecordsReply;
import org.nonos.mesh.state.remote.Inquiry;
import org.nonos.mesh.state.remote.Sessions;

/**
 * Asks other nodes for one capsule's manifest and holders: two at once, two more after each pause, and another for each that
 * was of no help. Nobody is blamed for a false reply: evidence is public, so that would buy the name of who asks.
 */
final class Lookup {

    static final int MOST_ASKED = 8;

    /** Less than the ten seconds for which the shell waits for an answer. */
    static final long PATIENCE_MILLIS = 9_000;

    private static final int AT_ONCE = 2;

    /** One node might name only its friends. */
    private static final int HOLDER_LISTS = 2;

    private static final int DENIALS = 4;

    private final Bytes32 capsuleId;
    private final boolean announced;
    private final Deque<NodeId> unasked;
    private final Sessions sessions;
    private final PrivateIntake intake;
    private final long pauseMillis;
    private final long deadlineMillis;
    private final Map<NodeId, Inquiry> open = new LinkedHashMap<>();

    private int wanted;
    private long widenAtMillis;
    private int lists;
    private int denials;
    private boolean answered;

    Lookup(
            Bytes32 capsuleId,
            boolean announced,
            List<NodeId> nodes,
            Sessions sessions,
            PrivateIntake intake,
            long pauseMillis,
            long nowMillis) {
        this.pauseMillis = pauseMillis;
        this.capsuleId = capsuleId;
        this.announced = announced;
        this.unasked = new ArrayDeque<>(nodes);
        this.sessions = sessions;
        this.intake = intake;
        this.deadlineMillis = nowMillis + PATIENCE_MILLIS;
        this.widenAtMillis = nowMillis;
    }

    /** @return false once it is over */
    boolean advance(long nowMillis, Effects<StateEffect> out) {
        // Denials do not cut short a reply that is on its way: liars are quick.
        boolean nobodyLeft = unasked.isEmpty() || denials >= DENIALS;
        if (lists >= HOLDER_LISTS || nowMillis >= deadlineMillis || nobodyLeft && open.isEmpty()) {
            cancel(out);
            return false;
        }
        if (nowMillis >= widenAtMillis) {
            widenAtMillis = nowMillis + pauseMillis;
            wanted += AT_ONCE;
        }
        while (denials < DENIALS && !unasked.isEmpty() && open.size() + lists < wanted) {
            ask(unasked.remove(), out);
        }
        return true;
    }

    void cancel(Effects<StateEffect> out) {
        open.values().forEach(inquiry -> inquiry.cancel(out));
    }

    boolean isAnnounced() {
        return announced;
    }

    boolean wasAnswered() {
        return answered;
    }

    private void ask(NodeId node, Effects<StateEffect> out) {
        List<StreamMessage> requests = List.of(
                new GetRecords(1, Records.MANIFESTS, List.of(capsuleId)), new GetAbout(2, Records.HOLDERS, capsuleId));
        Inquiry inquiry = new Inquiry(sessions, requests, deadlineMillis, (replies, effects) -> {
            open.remove(node);
            if (!replies.isEmpty()) {
                answered = true;
                take(replies.getFirst(), replies.getLast(), effects);
            }
        });
        open.put(node, inquiry);
        inquiry.startOnLeg(node, announced, out);
    }

    private void take(StreamMessage first, StreamMessage second, Effects<StateEffect> out) {
        List<byte[]> manifests = records(first, Records.MANIFESTS);
        if (manifests.isEmpty()) {
            denials++;
        } else if (Manifest.decode(manifests.getFirst()) instanceof Decoded.Ok<Manifest>(Manifest manifest)
                && manifest.capsuleId().equals(capsuleId)) {
            intake.manifest(manifest, out);
            if (records(second, Records.HOLDERS).stream()
                    .allMatch(offer -> intake.holder(capsuleId, offer, announced, out) != Result.FALSE)) {
                lists++;
            } else {
                out.add(new StateEffect.Refused("false-reply"));
            }
        } else {
            out.add(new StateEffect.Refused("false-reply"));
        }
    }

    private static List<byte[]> records(StreamMessage message, Records kind) {
        return message instanceof RecordsReply reply && reply.records() == kind ? reply.encoded() : List.of();
    }
}
