package org.nonos.mesh.gateway.service.member;

import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.nonos.mesh.gateway.member.MemberRow;
import org.nonos.mesh.gateway.member.Presence;
import org.nonos.mesh.gateway.service.link.PeerNames;
import org.nonos.mesh.protocol.bound.TokenBucket;
import org.nonos.mesh.protocol.text.Plurals;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes a line whenever a member's presence changes, at a bounded rate. */
final class MemberLog implements Consumer<MemberRow> {
    private static final Logger LOG = LoggerFactory.getLogger(MemberLog.class);
    private static final double LINES_PER_SECOND = 0.1;
    private static final int BURST_LINES = 64;

    private final PeerNames names;
    private final LongSupplier steadyMillis;
    private final TokenBucket lines;
    private int skipped;

    MemberLog(PeerNames names, LongSupplier steadyMillis) {
        this.names = names;
        this.steadyMillis = steadyMillis;
        this.lines = new TokenBucket(LINES_PER_SECOND, BURST_LINES, steadyMillis.getAsLong());
    }

    @Override
    public void accept(MemberRow member) {
        if (!lines.take(steadyMillis.getAsLong())) {
            skipped++;
            return;
        }
        LOG.info(
                "Member {} is {}.{}{}",
                MemberFindings.nameOf(member.node(), names.all()),
                member.presence().id(),
                member.presence() == Presence.LINKED ? "" : " " + member.explanation(),
                skipped == 0 ? "" : " The log has left out " + Plurals.count(skipped, "earlier change") + ".");
        skipped = 0;
    }
}
