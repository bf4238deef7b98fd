package org.nonos.mesh.routing;

import org.nonos.mesh.protocol.fee.FareOrder;

/**
 * What a circuit pays for all of its life.
 *
 * @param order with a fare of 0 to 3
 * @param text for people: "fare 1", "free", or "free: …" with the reason
 */
public record CircuitFare(FareOrder order, String text) {

    public static final CircuitFare FREE = new CircuitFare(FareOrder.FREE, "free");
}
