package org.nonos.mesh.admin.fee;

import org.nonos.mesh.admin.JsonEnums;

/**
 * A bill between this node and a peer.
 *
 * @param billId 32 hexadecimal digits
 * @param incoming the peer has sent it; method, currency and request then come from the peer
 * @param state drafted, open, paying, checking, paid, refused or lapsed
 * @param amount in the currency's smallest denomination
 * @param request how to pay
 */
public record BillJson(
        String billId,
        String peer,
        boolean incoming,
        String state,
        long units,
        long amount,
        String method,
        String currency,
        String request,
        long madeAtMillis) {

    /** The values of {@code state}; {@code UNKNOWN} stands for any other. */
    public enum State {
        DRAFTED,
        OPEN,
        PAYING,
        CHECKING,
        PAID,
        REFUSED,
        LAPSED,
        UNKNOWN
    }

    public State knownState() {
        return JsonEnums.parse(state, State.UNKNOWN);
    }
}
