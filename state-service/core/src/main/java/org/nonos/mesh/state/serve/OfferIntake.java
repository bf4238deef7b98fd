package org.nonos.mesh.state.serve;

import java.util.Collections;
import org.nonos.mesh.protocol.bound.TokenBucket;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.intake.RecordIntake;
import org.nonos.mesh.state.message.StreamMessage.OfferRecords;
import org.nonos.mesh.state.message.StreamMessage.OfferReply;
import org.nonos.mesh.state.message.StreamMessage.Offered;
import org.nonos.mesh.state.message.StreamMessage.Records;
import org.nonos.mesh.state.message.StreamMessage.Taken;

/** Takes the records that others hand to this node as their storer, and passes the new ones on by gossip. */
public final class OfferIntake {

    /** For all circuits together, since who offers is not known: less than gossip takes from one stranger. */
    private static final int RECORDS_PER_SECOND = 2;

    public static final int BURST = 64;

    private final RecordIntake intake;
    private final TokenBucket budget = new TokenBucket(RECORDS_PER_SECOND, BURST, 0);

    public OfferIntake(RecordIntake intake) {
        this.intake = intake;
    }

    OfferReply take(OfferRecords offer, long nowMillis, Effects<StateEffect> out) {
        if (!budget.take(offer.records().size(), nowMillis)) {
            out.add(new StateEffect.Refused("offers-too-often"));
            return new OfferReply(
                    offer.request(), Collections.nCopies(offer.records().size(), Taken.LEFT));
        }
        return new OfferReply(
                offer.request(),
                offer.records().stream().map(record -> take(record, out)).toList());
    }

    private Taken take(Offered record, Effects<StateEffect> out) {
        return switch (intake.any(record.kind(), record.encoded(), out)) {
            case NEW -> {
                out.add(new StateEffect.Gossip(gossipKind(record.kind()), record.encoded()));
                yield Taken.NEW;
            }
            case KNOWN -> Taken.KNOWN;
            case UNOFFERED, LEFT, FALSE -> Taken.LEFT;
        };
    }

    private static GossipKind gossipKind(Records kind) {
        return switch (kind) {
            case MANIFESTS -> GossipKind.MANIFEST;
            case RECEIPTS -> GossipKind.RECEIPT;
            case HOLDERS -> GossipKind.HOLDER;
        };
    }
}
