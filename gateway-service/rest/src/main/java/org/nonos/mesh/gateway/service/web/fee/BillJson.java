package org.nonos.mesh.gateway.service.web.fee;

import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.local.fees.BillView;

/**
 * A bill between this node and a peer. Method, currency and request of an incoming one are the peer's words.
 *
 * @param incoming the peer has sent it, and this node is to pay
 * @param amount in the currency's smallest coin
 */
record BillJson(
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

    static BillJson of(BillView bill) {
        return new BillJson(
                Params.hex(bill.getBillId()),
                Params.onion(bill.getPeer()),
                bill.getIncoming(),
                bill.getState(),
                bill.getUnits(),
                bill.getAmount(),
                bill.getMethod(),
                bill.getCurrency(),
                bill.getRequest(),
                bill.getMadeAtMillis());
    }
}
