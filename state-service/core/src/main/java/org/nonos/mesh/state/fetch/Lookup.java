package org.nonos.mesh.state.fetch;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.protocol.capsule.AccessKey;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.Secrecy;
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
 *
 * <p>Only holders have the manifest of a private capsule. Its lookup therefore asks the holders that other nodes name, and ends with the
 * first that answers.
 */
final class Lookup {

    static final int MOST_ASKED = 8;

    /** Less than the ten seconds for which the shell waits for an answer. */
    static final long PATIENCE_MILLIS = 9_000;

    private static final int AT_ONCE = 2;

    /** One node might name only its friends. */
    private static final int HOLDER_LISTS = 2;

    private static final int DENIALS = 4;

    /** Anybody can offer a private capsule under its alias, so a lookup follows only this many offers. */
    private static final int MAX_MET = 64;

    private final Bytes32 capsuleId;
    private final Optional<AccessKey> key;
    private final boolean announced;
    private final Deque<NodeId> unasked;
    private final Optional<NodeId> first;
    private final Set<NodeId> met;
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
    private boolean awaitsFirst;
    private Optional<String> heldBack = Optional.empty();

    /**
     * @param key is present if the capsule is private
     * @param without are never asked
     */
    Lookup(
            Bytes32 capsuleId,
            Optional<AccessKey> key,
            boolean announced,
            List<NodeId> nodes,
            Set<NodeId> without,
            Sessions sessions,
            PrivateIntake intake,
            long pauseMillis,
            long nowMillis) {
        this.pauseMillis = pauseMillis;
        this.capsuleId = capsuleId;
        this.announced = announced;
        this.key = key;
        this.met = new HashSet<>(without);
        this.first = nodes.stream().findFirst();
        this.unasked = new ArrayDeque<>(nodes);
        this.sessions = sessions;
        this.intake = intake;
        this.deadlineMillis = nowMillis + PATIENCE_MILLIS;
        this.widenAtMillis = nowMillis;
    }

    /** @return false once it is over */
    boolean advance(long nowMillis, Effects<StateEffect> out) {
        if (nowMillis < deadlineMillis) {
            awaitsFirst = first.filter(open::containsKey).isPresent();
        }
        // Denials do not cut short a reply that is on its way: liars are quick.
        boolean nobodyLeft = unasked.isEmpty() || denials >= DENIALS;
        if (lists >= (key.isPresent() ? 1 : HOLDER_LISTS)
                || sessions.inflow().hasPassed(deadlineMillis, nowMillis)
                || nobodyLeft && open.isEmpty()) {
            cancel(out);
            return false;
        }
        if (nowMillis >= widenAtMillis) {
            widenAtMillis = nowMillis + pauseMillis;
            // The first node of a private lookup is the publisher or a known holder, and usually the only one that is
            // needed.
            wanted += key.isPresent() && wanted == 0 ? 1 : AT_ONCE;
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

    /** Returns whether the time has run out while the likely holder of a private capsule had neither answered nor proved unreachable. */
    boolean wasCutShort() {
        return key.isPresent() && lists == 0 && awaitsFirst;
    }

    /** Returns routing's explanation if a node could not be asked because its path would have been too short. */
    Optional<String> heldBack() {
        return heldBack;
    }

    private void ask(NodeId node, Effects<StateEffect> out) {
        met.add(node);
        List<StreamMessage> requests = List.of(
                new GetRecords(
                        1,
                        Records.MANIFESTS,
                        List.of(key.map(it -> it.token(capsuleId, node)).orElse(capsuleId))),
                new GetAbout(
                        2, Records.HOLDERS, key.map(it -> it.alias(capsuleId)).orElse(capsuleId)));
        Inquiry inquiry = new Inquiry(sessions, requests, deadlineMillis, (replies, effects) -> {
            Optional.ofNullable(open.remove(node))
                    .flatMap(Inquiry::heldBack)
                    .ifPresent(why -> heldBack = Optional.of(why));
            if (!replies.isEmpty()) {
                answered = true;
                key.ifPresentOrElse(
                        it -> takePrivate(it, node, replies, effects),
                        () -> take(replies.getFirst(), replies.getLast(), effects));
            }
        });
        open.put(node, inquiry);
        inquiry.startOnLeg(node, Secrecy.ofFetch(announced), out);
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

    private void takePrivate(AccessKey asked, NodeId node, List<StreamMessage> replies, Effects<StateEffect> out) {
        for (byte[] offer : records(replies.getLast(), Records.HOLDERS)) {
            if (intake.holder(asked.alias(capsuleId), offer, announced, out) == Result.NEW) {
                Holder.decode(offer)
                        .asOptional()
                        .filter(it -> !it.isWithdrawal())
                        .map(Holder::holder)
                        .ifPresent(this::askSoon);
            }
        }
        List<Manifest> manifests = records(replies.getFirst(), Records.MANIFESTS).stream()
                .flatMap(it -> Manifest.decode(it).asOptional().stream())
                .filter(Manifest::isPrivate)
                .toList();
        if (!manifests.isEmpty() && manifests.getFirst().capsuleId().equals(capsuleId)) {
            NodeId publisher = manifests.getFirst().description().publisher();
            intake.release(
                    manifests.stream()
                            .filter(it -> it.description().publisher().equals(publisher))
                            .toList(),
                    asked,
                    node,
                    announced,
                    out);
            lists++;
        }
    }

    private void askSoon(NodeId holder) {
        if (met.size() < MAX_MET && met.add(holder)) {
            unasked.remove(holder);
            unasked.addFirst(holder);
        }
    }

    /** Returns whether a holder has sent the manifest of a private capsule. */
    boolean hasOpened() {
        return key.isPresent() && lists > 0;
    }

    private static List<byte[]> records(StreamMessage message, Records kind) {
        return message instanceof RecordsReply reply && reply.records() == kind ? reply.encoded() : List.of();
    }
}
