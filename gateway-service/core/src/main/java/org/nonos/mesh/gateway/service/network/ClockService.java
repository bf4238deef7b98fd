package org.nonos.mesh.gateway.service.network;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.nonos.mesh.gateway.link.ClockVote;
import org.nonos.mesh.gateway.service.attach.Attachments;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.local.NodeClock;
import org.nonos.mesh.protocol.text.Plurals;

/** Holds this machine's clock against those of its peers, tells the operator, and corrects the node's time by {@link ClockVote}. */
public final class ClockService {

    private static final String CODE = "GATEWAY-CLOCK";

    private final Links links;
    private final Attachments layers;
    private final NodeClock clock;
    private final PeerClocks peers;
    private final Findings findings;
    private final boolean corrects;
    private long bootedAtMillis = bootedAtMillis();
    private long correctionMillis;
    private volatile Optional<Finding> trouble = Optional.empty();

    /** @param corrects false: a wrong clock is only told of */
    public ClockService(Links links, Attachments layers, LocalChannels channels, Findings findings, boolean corrects) {
        this.links = links;
        this.layers = layers;
        this.clock = channels.clock();
        this.peers = new PeerClocks(links, channels);
        this.findings = findings;
        this.corrects = corrects;
        clock.compareWith(peers::agree);
    }

    /** Moves when the clock is set or the machine sleeps. */
    private static long bootedAtMillis() {
        return System.currentTimeMillis() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Answers whether the clock has jumped since the last look. */
    boolean look() {
        long before = bootedAtMillis;
        bootedAtMillis = bootedAtMillis();
        boolean jumped = Math.abs(bootedAtMillis - before) > ClockVote.AGREE_MILLIS / 2;
        if (jumped) {
            links.forgetClocks();
        }
        List<ClockVote> votes = links.clockVotes();
        long next = jumped || !corrects ? 0 : ClockVote.correction(votes, correctionMillis);
        if (next != correctionMillis) {
            correctionMillis = next;
            clock.correctBy(next);
            links.clockCorrectedBy(next);
            layers.clockCorrected(next, links);
        }
        peers.refresh();
        layers.clockAgreed(peers.agree(), links);
        trouble = finding(votes);
        trouble.ifPresentOrElse(findings::raise, () -> findings.clear(CODE));
        return jumped;
    }

    private Optional<Finding> finding(List<ClockVote> votes) {
        boolean one = votes.size() == 1;
        long behindMillis = correctionMillis != 0
                ? correctionMillis
                : one
                        ? votes.getFirst().machineAheadMillis()
                        : ClockVote.ofMost(votes).orElse(0L);
        if (Math.abs(behindMillis) < ClockVote.AGREE_MILLIS) {
            return Optional.empty();
        }
        return Optional.of(Finding.warning(
                CODE,
                "This machine's clock is " + span(Math.abs(behindMillis))
                        + (behindMillis > 0 ? " behind " : " ahead of ")
                        + (one ? "that of its only peer" : "those of its peers")
                        + (correctionMillis == 0 ? "." : "; the node corrects for that."),
                (one
                                ? "One of the two clocks is wrong. Check both with timedatectl, and set the wrong one."
                                : "Set the clock and the time zone; timedatectl shows both.")
                        + (corrects && correctionMillis == 0
                                ? " The node takes its peers' time only if it has dialled peers in two public networks, and they agree."
                                : "")));
    }

    /** In the largest unit of which there are about two. */
    private static String span(long millis) {
        for (TimeUnit unit : List.of(TimeUnit.DAYS, TimeUnit.HOURS, TimeUnit.MINUTES)) {
            double count = (double) millis / unit.toMillis(1);
            if (count > 1.9) {
                return Math.round(count) + " " + unit.name().toLowerCase(Locale.ROOT);
            }
        }
        return Plurals.count(millis / 1_000, "second");
    }

    /** Empty while nothing speaks against this clock. */
    public Optional<Finding> trouble() {
        return trouble;
    }
}
