package org.nonos.mesh.gateway.stream;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The legs of one end of a bonded stream: which of them carries a message, and what each has been given. */
final class LegTable {
    private final TreeMap<Integer, StreamLeg> legs = new TreeMap<>();
    private final List<BondEffect> effects;

    /** @param effects of the step under way */
    LegTable(List<BondEffect> effects) {
        this.effects = effects;
    }

    void add(StreamLeg leg) {
        legs.put(leg.number, leg);
    }

    void remove(StreamLeg leg) {
        legs.remove(leg.number);
    }

    @Nullable
    StreamLeg get(int number) {
        return legs.get(number);
    }

    Collection<StreamLeg> all() {
        return legs.values();
    }

    int size() {
        return legs.size();
    }

    boolean isEmpty() {
        return legs.isEmpty();
    }

    /** The lowest round trip; one that drains only when there is no other. */
    Optional<StreamLeg> best(Predicate<StreamLeg> suits) {
        return legs.values().stream()
                .filter(leg -> !leg.retiring && suits.test(leg))
                .min(Comparator.comparing((StreamLeg leg) -> leg.draining).thenComparingLong(StreamLeg::rttMicros));
    }

    void give(StreamLeg leg, byte[] message, int bytes, boolean use) {
        leg.given(bytes, use);
        effects.add(new BondEffect.ToLeg(leg.number, message, bytes));
    }

    void word(StreamLeg leg, BondMessage message) {
        byte[] encoded = message.encode();
        boolean use = !(message instanceof BondMessage.Ping || message instanceof BondMessage.Pong);
        give(leg, encoded, encoded.length, use);
    }

    void ping(StreamLeg leg, long nowMicros) {
        if (leg.wantsPing(nowMicros)) {
            word(leg, new BondMessage.Ping(leg.pinged(nowMicros)));
        }
    }

    void retire(StreamLeg leg) {
        if (!leg.retiring) {
            leg.retiring = true;
            effects.add(new BondEffect.CloseLeg(leg.number));
        }
    }

    int fresh() {
        return (int) legs.values().stream()
                .filter(leg -> !leg.retiring && !leg.draining)
                .count();
    }

    /** What was given to them before still goes. */
    void closeAll() {
        legs.values().forEach(this::retire);
        legs.clear();
    }
}
