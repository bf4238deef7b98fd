package org.nonos.mesh.gateway.service.event;

import java.util.Optional;
import org.nonos.mesh.gateway.event.ClockDoubt;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.protocol.text.Durations;
import org.nonos.mesh.protocol.text.Plurals;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator what the journal has noticed about the clock and about expired events. Only the core's thread calls it. */
final class EventFindings {
    private static final Logger LOG = LoggerFactory.getLogger(EventFindings.class);
    private static final String CLOCK_CODE = "GATEWAY-CLOCK-UNCONFIRMED";

    private final Findings findings;
    private long undelivered;

    EventFindings(Findings findings) {
        this.findings = findings;
    }

    void clockDoubted(Optional<ClockDoubt> doubt) {
        doubt.map(EventFindings::findingOf).ifPresentOrElse(findings::raise, () -> findings.clear(CLOCK_CODE));
    }

    private static Finding findingOf(ClockDoubt doubt) {
        String sentence = switch (doubt) {
            case ClockDoubt.Unset _ -> "This machine's clock has not been set, so the node cannot connect to others.";
            case ClockDoubt.Jumped(long millis) ->
                "This machine's clock has moved " + (millis > 0 ? "ahead" : "back") + " by "
                        + Durations.formatRounded(Math.abs(millis)) + ", and no peer has confirmed the new time.";
        };
        return Finding.warning(
                CLOCK_CODE,
                sentence,
                "Check the clock with timedatectl, and set it if it is wrong. Until a peer confirms the time, the node"
                        + " deletes nothing because of the jump.");
    }

    void expiredUndelivered(int events) {
        undelivered += events;
        LOG.warn("{} of this node expired before any peer had a copy", Plurals.count(events, "operator event"));
        findings.raise(Finding.info(
                "GATEWAY-EVENTS-UNDELIVERED",
                "Since its start, this node has deleted " + Plurals.count(undelivered, "expired operator event")
                        + " of its own that no peer had fetched.",
                "Check the node's connections with mesh peers, and send again what still matters. A restart clears"
                        + " this finding."));
    }
}
