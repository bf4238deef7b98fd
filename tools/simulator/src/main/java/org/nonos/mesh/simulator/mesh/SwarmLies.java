package org.nonos.mesh.simulator.mesh;

import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.message.StreamMessage.GetHave;
import org.nonos.mesh.state.message.StreamMessage.Have;
import org.nonos.mesh.state.message.StreamMessage.Role;
import org.nonos.mesh.state.message.SwarmCodec;
import org.nonos.mesh.state.message.SwarmOffer;

/** Turns the messages of an honest core into the lies of a {@link Conduct}. Other kinds of message pass unchanged. */
final class SwarmLies {

    private SwarmLies() {}

    static StreamMessage offerEverything(StreamMessage answer) {
        BitSet all = new BitSet();
        all.set(0, SwarmCodec.BITMAP_GENERATIONS);
        return answer instanceof Have it ? new Have(it.request(), Role.MEMBER, true, 0, all, it.referrals()) : answer;
    }

    static StreamMessage giveNothing(StreamMessage answer) {
        return switch (answer) {
            case Have it -> new Have(it.request(), Role.MEMBER, true, 0, new BitSet(), List.of());
            case StreamMessage.Shard it -> new StreamMessage.Refused(it.request(), StreamMessage.Refusal.NOT_HELD);
            default -> answer;
        };
    }

    static StreamMessage demandEverything(StreamMessage request) {
        return request instanceof GetHave it
                ? new GetHave(
                        it.request(), it.capsuleId(), it.ticket(), StreamMessage.Need.EVERYTHING, it.page(), it.offer())
                : request;
    }

    static StreamMessage falsifyChecksums(StreamMessage answer) {
        if (!(answer instanceof StreamMessage.Index index)) {
            return answer;
        }
        List<Long> changed = index.checksums().stream().map(sum -> sum ^ 1).toList();
        return new StreamMessage.Index(index.request(), index.hashes(), changed, index.path(), index.messageBytes());
    }

    /** The offers are validly signed, but with new keys that belong to no node. */
    static StreamMessage referToNobody(SimulatedNode liar, StreamMessage answer) {
        if (!(answer instanceof Have have) || have.referrals().isEmpty()) {
            return answer;
        }
        SwarmOffer model =
                SwarmOffer.decode(have.referrals().getFirst()).asOptional().orElseThrow();
        Stream<byte[]> invented = Stream.generate(() -> {
            byte[] seed = new byte[IdentityKey.SEED_BYTES];
            liar.random().nextBytes(seed);
            return SwarmOffer.sign(model.capsuleId(), model.expiresAtMillis(), new IdentityKey(seed))
                    .encode();
        });
        return withReferrals(have, invented.limit(SwarmCodec.MAX_REFERRALS));
    }

    /** Every offer is rewritten to name the mesh's first node, which has signed none of them. */
    static StreamMessage forgeReferrals(SimulatedNode liar, StreamMessage answer) {
        if (!(answer instanceof Have have)) {
            return answer;
        }
        byte[] victim = liar.network().nodes().iterator().next().id().toArray();
        return withReferrals(have, have.referrals().stream().map(offer -> {
            byte[] forged = offer.clone();
            System.arraycopy(victim, 0, forged, 0, victim.length);
            return forged;
        }));
    }

    private static Have withReferrals(Have have, Stream<byte[]> referrals) {
        return new Have(
                have.request(),
                have.role(),
                have.admitted(),
                have.shardsPerSecond(),
                have.generations(),
                referrals.toList());
    }
}
