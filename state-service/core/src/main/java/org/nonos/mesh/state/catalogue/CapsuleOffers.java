package org.nonos.mesh.state.catalogue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteWriter;

/**
 * One row of {@link CatalogueTables#HOLDERS}.
 *
 * @param earlyNumber is the capsule's place among those without a manifest, or 0 if the manifest is known
 * @param offers are ordered by their holders
 */
record CapsuleOffers(long earlyNumber, List<Holder> offers) {

    static final CapsuleOffers NONE = new CapsuleOffers(0, List.of());

    static final Comparator<Holder> FIRST_TO_END =
            Comparator.comparingLong(Holder::untilCycle).thenComparing(Holder::holder);

    static CapsuleOffers decode(byte[] value) {
        List<Holder> offers = new ArrayList<>();
        for (int at = Long.BYTES; at < value.length; at += Holder.BYTES) {
            Holder.reread(Arrays.copyOfRange(value, at, at + Holder.BYTES))
                    .asOptional()
                    .ifPresent(offers::add);
        }
        return new CapsuleOffers(RecordKey.longAt(value, 0), List.copyOf(offers));
    }

    byte[] encode() {
        ByteWriter writer = new ByteWriter(Long.BYTES + offers.size() * Holder.BYTES).i64(earlyNumber);
        offers.forEach(offer -> writer.bytes(offer.encode()));
        return writer.toArray();
    }

    boolean isEarly() {
        return earlyNumber > 0 && !offers.isEmpty();
    }

    Optional<Holder> of(NodeId holder) {
        return offers.stream().filter(offer -> offer.holder().equals(holder)).findFirst();
    }

    CapsuleOffers with(Holder offer) {
        return new CapsuleOffers(
                earlyNumber,
                Stream.concat(offers.stream().filter(other -> !other.holder().equals(offer.holder())), Stream.of(offer))
                        .sorted(Comparator.comparing(Holder::holder))
                        .toList());
    }

    CapsuleOffers without(Collection<Holder> gone) {
        return new CapsuleOffers(
                earlyNumber,
                offers.stream().filter(offer -> !gone.contains(offer)).toList());
    }

    /** Returns the offers that are deleted when they end, the earliest first. The last offer of a known capsule stays. */
    List<Holder> expiring() {
        int staying = isEarly() ? 0 : 1;
        return offers.stream()
                .sorted(FIRST_TO_END)
                .limit(Math.max(0, offers.size() - staying))
                .toList();
    }

    long offeredUntil() {
        return offers.stream().mapToLong(Holder::untilCycle).max().orElse(0);
    }
}
