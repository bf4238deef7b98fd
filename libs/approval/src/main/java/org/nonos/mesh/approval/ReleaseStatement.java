package org.nonos.mesh.approval;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Label;

/**
 * Says that a label of a zone may name this content.
 *
 * @param zone is the hash of the zone's id
 * @param requestedAtMillis orders the label's statements. Unlike a counter, a time survives the publisher's old backup, and a maintainer
 *     can check it without a node
 * @param expiresAtMillis is when followers stop switching to the release
 */
public record ReleaseStatement(
        Bytes32 zone, Label label, long requestedAtMillis, long expiresAtMillis, ReleaseContent content) {

    private static final long MAX_CLOCK_SKEW_MILLIS = Duration.ofHours(1).toMillis();
    private static final int MAX_LABEL_BYTES = 63;

    /** @throws ApprovalRefusal if the statement is about another zone or label */
    public void requirePlace(Bytes32 actualZone, Label actualLabel) {
        ApprovalRefusal.require(zone.equals(actualZone), "the approvals are for another zone");
        ApprovalRefusal.require(
                label.equals(actualLabel), "the approvals are for the label " + label + ", and not for " + actualLabel);
    }

    /** @throws ApprovalRefusal if the statement is about another release */
    public void requireContent(ReleaseContent actual) {
        content.differenceOf(actual).ifPresent(it -> {
            throw new ApprovalRefusal(it);
        });
    }

    /** Refuses an expired statement, and one from the future, which would outrank the releases that are requested until then. */
    public void requireTimely(long nowMillis) {
        ApprovalRefusal.require(
                requestedAtMillis - MAX_CLOCK_SKEW_MILLIS <= nowMillis,
                "the request is dated " + date(requestedAtMillis)
                        + ", which is in the future; check the clocks, and make a new request");
        ApprovalRefusal.require(
                nowMillis < expiresAtMillis, "the request expired at " + date(expiresAtMillis) + "; make a new one");
    }

    /** Formats a time for people in different time zones. */
    public static String date(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    void write(ByteWriter out) {
        content.write(
                out.bytes32(zone).text(label.text()).u63(requestedAtMillis).u63(expiresAtMillis));
    }

    static ReleaseStatement read(ByteReader in) {
        Bytes32 zone = in.bytes32();
        String text = in.text(MAX_LABEL_BYTES);
        Label label = Label.parse(text)
                .asOptional()
                .filter(it -> it.text().equals(text))
                .orElseGet(() -> {
                    in.fail("bad-label", "its label is malformed");
                    return new Label("malformed");
                });
        return new ReleaseStatement(zone, label, in.u63(), in.u63(), ReleaseContent.read(in));
    }
}
