package org.nonos.mesh.discovery;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.bound.TokenBuckets;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;

/** Tells two peers where it sees each other, once both want it. It names no address but those of its own links. */
final class PunchMediator {

    private static final int MOST = 1_024;

    /** @param asker who sent the request */
    private record Request(NodeId asker, NodeId asked, long nonce) {}

    private final PublicLinks links;
    private final TokenBuckets<NodeId> rates = new TokenBuckets<>(0.2, 12, MOST);
    private final Set<Request> open = Collections.newSetFromMap(new NewestMap<>(MOST));

    PunchMediator(PublicLinks links) {
        this.links = links;
    }

    /** The asker hears nothing unless the other consents, so it cannot list this node's links. */
    void requested(NodeId asker, PunchMessage.Step step, long nowMillis, Effects<DiscoveryEffect> out) {
        if (!asker.equals(step.other()) && links.with(step.other()).isPresent() && rates.take(asker, nowMillis)) {
            open.add(new Request(asker, step.other(), step.nonce()));
            out.add(new DiscoveryEffect.SendFrame(
                    List.of(step.other()), new PunchMessage.Step(PunchMessage.ASK, step.nonce(), asker)));
        }
    }

    void consented(NodeId asked, PunchMessage.Step step, Effects<DiscoveryEffect> out) {
        if (open.remove(new Request(step.other(), asked, step.nonce()))) {
            go(asked, step.other(), step.nonce(), out);
            go(step.other(), asked, step.nonce(), out);
        }
    }

    /** The nearer of the two waits for half the difference of the round trips, so that both begin together. */
    private void go(NodeId to, NodeId other, long nonce, Effects<DiscoveryEffect> out) {
        links.with(to)
                .ifPresent(near -> links.with(other).ifPresent(far -> {
                    int waitMillis = near.rttMicros() == 0
                            ? 0
                            : Math.clamp(
                                    (far.rttMicros() - near.rttMicros()) / 2_000, 0, PunchMessage.MOST_WAIT_MILLIS);
                    out.add(new DiscoveryEffect.SendFrame(
                            List.of(to), new PunchMessage.Go(nonce, other, waitMillis, far.endpoint())));
                }));
    }
}
