package org.nonos.mesh.routing;

import java.util.List;
import java.util.stream.IntStream;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.fee.Fares;
import org.nonos.mesh.protocol.fee.FeeStance;
import org.nonos.mesh.routing.path.FareOffer;
import org.nonos.mesh.routing.path.PathChooser;

/** What comes of an order: its fare, or none where this node or too many relays take no part. */
final class FareMarket {

    private final PathChooser chooser;
    private FeeStance stance = FeeStance.OFF;

    FareMarket(PathChooser chooser) {
        this.chooser = chooser;
    }

    void stance(FeeStance now) {
        stance = now;
    }

    CircuitFare fareFor(FareOrder order, long nowMillis) {
        int fare = order.fare() == FareOrder.USUAL_FARE ? stance.usualFare() : order.fare();
        if (fare == 0) {
            return new CircuitFare(order.at(0), CircuitFare.FREE.text());
        }
        String obstacle = stance.isOn() ? chooser.offer(fare, nowMillis).obstacle() : "fees are switched off";
        return obstacle.isEmpty()
                ? new CircuitFare(order.at(fare), "fare " + fare)
                : new CircuitFare(order.at(0), "free: " + obstacle);
    }

    List<FareOffer> offers(long nowMillis) {
        return IntStream.rangeClosed(1, Fares.HIGHEST)
                .mapToObj(fare -> chooser.offer(fare, nowMillis))
                .toList();
    }
}
