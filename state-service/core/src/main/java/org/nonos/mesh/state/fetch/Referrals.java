package org.nonos.mesh.state.fetch;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.message.SwarmCodec;
import org.nonos.mesh.state.message.SwarmOffer;

/**
 * Keeps the members that one fetch was referred to. Each referrer has a list of its own, and a referrer whose referrals
 * delivered nothing goes last, so a liar can neither displace nor outnumber the honest referrals.
 */
final class Referrals {

    static final int MAX_REFERRERS = 32;

    private final Bytes32 capsuleId;
    private final Map<NodeId, Referrer> referrers = new BoundedMap<>(MAX_REFERRERS);
    private final Map<Bytes32, SwarmOffer> verified = new BoundedMap<>(MAX_REFERRERS * SwarmCodec.MAX_REFERRALS);
    private final Map<NodeId, Followed> followed = new BoundedMap<>(MAX_REFERRERS);

    private static final class Referrer {
        List<SwarmOffer> offers = List.of();

        /** This counts the referrals that were followed and have not delivered a shard. */
        int unproven;
    }

    private record Followed(Referrer by, SwarmOffer offer) {}

    Referrals(Bytes32 capsuleId) {
        this.capsuleId = capsuleId;
    }

    /** Returns false if an offer is forged or concerns another capsule, which an honest referrer would have noticed. */
    boolean take(NodeId referrer, List<byte[]> encoded) {
        List<SwarmOffer> offers = new ArrayList<>();
        for (byte[] bytes : encoded) {
            SwarmOffer offer = verified.computeIfAbsent(
                    Hashes.sha256(bytes),
                    _ -> SwarmOffer.decode(bytes).asOptional().orElse(null));
            if (offer == null || !offer.capsuleId().equals(capsuleId)) {
                referrers.remove(referrer);
                return false;
            }
            offers.add(offer);
        }
        if (!offers.isEmpty()) {
            referrers.computeIfAbsent(referrer, this::newReferrer).offers = offers;
        }
        return true;
    }

    /** Takes verified offers of linked peers. They share one list under this node's own id, because links cost a liar little. */
    void takeFromLinks(NodeId self, List<SwarmOffer> offers) {
        referrers.computeIfAbsent(self, this::newReferrer).offers =
                offers.stream().limit(SwarmCodec.MAX_REFERRALS).toList();
    }

    /** A member that has delivered nothing inherits its referrer's count, or a chain of liars would always start afresh. */
    private Referrer newReferrer(NodeId node) {
        Referrer referrer = new Referrer();
        Followed origin = followed.get(node);
        referrer.unproven = origin == null ? 0 : origin.by().unproven;
        return referrer;
    }

    /** Chooses the next member to try. */
    Optional<NodeId> follow(Predicate<NodeId> eligible, long wallMillis) {
        Optional<Followed> next = referrers.values().stream()
                .sorted(Comparator.comparingInt(referrer -> referrer.unproven))
                .flatMap(referrer -> referrer.offers.stream().map(offer -> new Followed(referrer, offer)))
                .filter(it -> it.offer().isValidAt(wallMillis)
                        && eligible.test(it.offer().member()))
                .findFirst();
        next.ifPresent(it -> {
            it.by().unproven++;
            followed.put(it.offer().member(), it);
        });
        return next.map(it -> it.offer().member());
    }

    /** Credits the referrer of a member that has delivered its first shard, and returns the member's offer. */
    Optional<SwarmOffer> delivered(NodeId member) {
        Optional<Followed> proven = Optional.ofNullable(followed.remove(member));
        proven.ifPresent(it -> it.by().unproven--);
        return proven.map(Followed::offer);
    }
}
