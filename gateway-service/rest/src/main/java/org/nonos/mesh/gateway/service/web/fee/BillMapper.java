package org.nonos.mesh.gateway.service.web.fee;

import org.nonos.mesh.admin.fee.BillJson;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.local.fees.BillView;

/** Builds {@link BillJson}. */
final class BillMapper {

    private BillMapper() {}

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
