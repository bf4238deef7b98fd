package org.nonos.mesh.rendezvous;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.onion.handshake.Envelope;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.onionservice.DescriptorContent;
import org.nonos.mesh.protocol.onionservice.IntroductionPoint;
import org.nonos.mesh.rendezvous.RendezvousAttempt.Stage;

/**
 * Makes one connection to a service. When a rendezvous fails or is overdue, it tries another point or looks for a newer
 * descriptor. An overdue one goes on beside the next, so a slow line does not fail for being slow.
 */
final class Connector implements RendezvousAttempt.Listener {

    /** With a third of the nodes dead, so many draws all fail once in 6,500 times. */
    static final int MAX_POINTS = 8;

    private static final long REMEMBERED_MICROS = 5 * 60_000_000L;

    private final ClientInput.Connect wanted;
    private final long untilMicros;
    private final RequestTable<ClientEffect> requests;
    private final DirectoryView nodes;
    private final RandomGenerator random;
    private final Listener listener;
    private final DescriptorSearch search;
    private final List<RendezvousAttempt> attempts = new ArrayList<>();
    private final List<NodeId> tried = new ArrayList<>();
    private @Nullable Approach latest;
    /** Drawn before the introduction points are known, so that its circuit is built during the search. */
    private @Nullable NodeId earlyPoint;

    private boolean hasSearched;

    interface Listener {
        void worked(Approach approach);

        void doubted(Approach approach);

        /** Called once. */
        void concluded(Connector connector, ConnectResult result, Clocks now, Effects<ClientEffect> out);
    }

    Connector(
            ClientInput.Connect wanted,
            long untilMicros,
            RequestTable<ClientEffect> requests,
            DirectoryView nodes,
            RandomGenerator random,
            Listener listener) {
        this.wanted = wanted;
        this.untilMicros = untilMicros;
        this.requests = requests;
        this.nodes = nodes;
        this.random = random;
        this.listener = listener;
        this.search = new DescriptorSearch(wanted, untilMicros, requests, nodes, random, this::found, this::failIfIdle);
    }

    ClientInput.Connect wanted() {
        return wanted;
    }

    void begin(Optional<Approach> known, Clocks now, Effects<ClientEffect> out) {
        known.ifPresentOrElse(approach -> attempt(approach, now, out), () -> {
            earlyPoint = draw(List.of());
            out.add(new ClientEffect.Prepare(wanted.toRendezvousPoint(earlyPoint), CircuitPurpose.CLIENT_RENDEZVOUS));
            beginSearch(now, out);
        });
    }

    void tick(Clocks now, Effects<ClientEffect> out) {
        search.tick(now, out);
        List.copyOf(attempts).forEach(attempt -> attempt.tick(now, out));
    }

    private void beginSearch(Clocks now, Effects<ClientEffect> out) {
        hasSearched = true;
        search.begin(now, out);
    }

    /** The service may have moved to other introduction points. */
    private void searchAgain(RequestFailure why, Clocks now, Effects<ClientEffect> out) {
        if (!hasSearched && now.steadyMicros() < untilMicros) {
            beginSearch(now, out);
        } else if (!search.isRunning()) {
            search.ledNowhere(why, now, out);
        }
    }

    private void found(DescriptorContent content, Clocks now, Effects<ClientEffect> out) {
        List<IntroductionPoint> points = new ArrayList<>(content.points());
        if (content.handshake() != Envelope.HYBRID || points.isEmpty()) {
            search.ledNowhere(
                    RequestFailure.of("the service uses a handshake that this node does not support"), now, out);
        } else if (attempts.stream()
                .noneMatch(attempt -> keys(attempt.approach().points()).equals(keys(points)))) {
            Collections.shuffle(points, random);
            closeAttempts(attempt -> attempt.stage() == Stage.AWAITING, out);
            attempt(
                    new Approach(points, draw(points), Optional.empty(), now.steadyMicros() + REMEMBERED_MICROS),
                    now,
                    out);
        }
    }

    private static Set<NodeId> keys(List<IntroductionPoint> points) {
        return points.stream().map(IntroductionPoint::key).collect(Collectors.toSet());
    }

    /** A relay; while there are others, none that was tried and none that introduces. */
    private NodeId draw(List<IntroductionPoint> points) {
        if (earlyPoint != null
                && tried.isEmpty()
                && points.stream().map(IntroductionPoint::node).noneMatch(earlyPoint::equals)) {
            return earlyPoint;
        }
        List<NodeId> from = nodes.rendezvousCandidates(
                random, tried, points.stream().map(IntroductionPoint::node).toList());
        return nodes.drawBySpeed(from, random);
    }

    private void attempt(Approach approach, Clocks now, Effects<ClientEffect> out) {
        latest = approach;
        out.add(new ClientEffect.Prepare(
                wanted.toIntroductionPoint(approach.points().getFirst().node()), CircuitPurpose.CLIENT_INTRODUCTION));
        tried.add(approach.rendezvousPoint());
        attempts.add(new RendezvousAttempt(wanted, untilMicros, approach, requests, random, this, now, out));
    }

    private void tryAnotherPoint(Clocks now, Effects<ClientEffect> out) {
        if (latest != null
                && tried.size() < MAX_POINTS
                && now.steadyMicros() < untilMicros
                && attempts.stream().allMatch(RendezvousAttempt::isOverdue)) {
            attempt(latest.at(draw(latest.points())), now, out);
        }
    }

    /** The first point that answers is used, so that the service is not called to two. */
    @Override
    public void pointAnswered(Effects<ClientEffect> out) {
        closeAttempts(attempt -> attempt.stage() == Stage.AWAITING, out);
    }

    @Override
    public void overdue(RendezvousAttempt attempt, Clocks now, Effects<ClientEffect> out) {
        listener.doubted(attempt.approach());
        if (attempt.stage() != Stage.INTRODUCING) {
            tryAnotherPoint(now, out);
        }
        if (attempt.stage() != Stage.AWAITING) {
            searchAgain(RequestFailure.TIMEOUT, now, out);
        }
    }

    @Override
    public void failed(RendezvousAttempt attempt, RequestFailure failure, Clocks now, Effects<ClientEffect> out) {
        attempts.remove(attempt);
        listener.doubted(attempt.approach());
        if (attempt.stage() == Stage.INTRODUCING) {
            searchAgain(failure, now, out);
        } else {
            tryAnotherPoint(now, out);
            failIfIdle(failure, now, out);
        }
    }

    private void failIfIdle(RequestFailure failure, Clocks now, Effects<ClientEffect> out) {
        if (attempts.isEmpty() && !search.isRunning()) {
            listener.concluded(this, failure, now, out);
        }
    }

    @Override
    public void connected(ConnectResult.Connected result, Approach by, Clocks now, Effects<ClientEffect> out) {
        closeAttempts(_ -> true, out);
        search.stopAsking(out);
        listener.worked(by);
        listener.concluded(this, result, now, out);
    }

    private void closeAttempts(Predicate<RendezvousAttempt> which, Effects<ClientEffect> out) {
        attempts.stream().filter(which).forEach(attempt -> attempt.close(out));
        attempts.removeIf(which);
    }
}
