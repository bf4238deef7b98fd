package org.nonos.mesh.admin.fee;

/**
 * What the operator asks in money, and pays at most.
 *
 * @param amount for 2²⁰ units, in the currency's smallest denomination
 */
public record PriceJson(String method, String currency, long amount) {}
