package org.nonos.mesh.state;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.RecordIntake.Result;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.message.StreamMessage.GetAbout;
import org.nonos.mesh.state.message.StreamMessage.Records;
import org.nonos.mesh.state.message.StreamMessage.RecordsReply;

/**
 * Asks another node who offers a capsule, when no known holder serves it: offers are in no tree, so a node lacks those made
 * while it was away. It asks holders of other capsules; a linked peer, asked for being one, could guess who is fetching.
 */
final class OfferLookup implements Sessions.SessionUser {

    private static final int NODES_ASKED = 2;
    private static final int MOST_DRAWS = 32;
    private static final int REQUEST = 1;

    private final Bytes32 capsuleId;
    private final Transfer.Parts parts;
    private final long startedAtMillis;
    private long session;
    private boolean sent;

    private OfferLookup(Bytes32 capsuleId, Transfer.Parts parts, long nowMillis) {
        this.capsuleId = capsuleId;
        this.parts = parts;
        this.startedAtMillis = nowMillis;
    }

    /** What it learns goes into the catalogue. */
    static void start(
            Bytes32 capsuleId, Set<NodeId> without, Transfer.Parts parts, long nowMillis, Effects<StateEffect> out) {
        Set<NodeId> nodes = new LinkedHashSet<>();
        for (int draw = 0; draw < MOST_DRAWS && nodes.size() < NODES_ASKED; draw++) {
            anyHolder(parts)
                    .filter(node -> !node.equals(parts.self()) && !without.contains(node))
                    .ifPresent(nodes::add);
        }
        for (NodeId node : nodes) {
            OfferLookup lookup = new OfferLookup(capsuleId, parts, nowMillis);
            lookup.session = parts.sessions().open(node, lookup, out);
        }
    }

    private static Optional<NodeId> anyHolder(Transfer.Parts parts) {
        byte[] place = new byte[Bytes32.LENGTH];
        parts.random().nextBytes(place);
        return parts.catalogue().manifests().next(Bytes32.of(place)).map(manifest -> {
            List<NodeId> holders = parts.catalogue()
                    .holders()
                    .offering(manifest.capsuleId(), parts.cycles().current());
            return holders.isEmpty()
                    ? manifest.description().publisher()
                    : holders.get(parts.random().nextInt(holders.size()));
        });
    }

    @Override
    public void opened(Way way, long nowMillis, Effects<StateEffect> out) {
        if (!sent) {
            sent = true;
            parts.sessions().send(session, new GetAbout(REQUEST, Records.HOLDERS, capsuleId), out);
        }
    }

    @Override
    public void message(StreamMessage message, long nowMillis, Effects<StateEffect> out) {
        boolean honest = message instanceof StreamMessage.Refused
                || (message instanceof RecordsReply reply
                        && reply.records() == Records.HOLDERS
                        && reply.encoded().stream()
                                .allMatch(offer -> parts.intake().holder(offer, out) != Result.FALSE));
        if (!honest) {
            // Nobody is blamed: evidence is public, so a false reply would buy the name of who is fetching.
            out.add(new StateEffect.Refused("false-reply"));
        }
        parts.sessions().close(session, out);
    }

    @Override
    public void garbage(String code, long nowMillis, Effects<StateEffect> out) {
        parts.sessions().close(session, out);
    }

    @Override
    public void ended(String reason, long nowMillis, Effects<StateEffect> out) {
        // The fetch asks others in its next round.
    }

    @Override
    public void tick(long nowMillis, Effects<StateEffect> out) {
        if (nowMillis - startedAtMillis > parts.timing().openMillis()) {
            parts.sessions().close(session, out);
        }
    }
}
