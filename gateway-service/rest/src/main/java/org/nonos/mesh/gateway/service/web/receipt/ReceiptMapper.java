package org.nonos.mesh.gateway.service.web.receipt;

import org.nonos.mesh.admin.receipt.ReceiptJson;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.local.state.ReceiptView;

/** Builds {@link ReceiptJson}. */
public final class ReceiptMapper {

    private ReceiptMapper() {}

    /** As the state layer tells of it. */
    public static ReceiptJson of(ReceiptView receipt) {
        return new ReceiptJson(
                Params.hex(receipt.getReceiptId()),
                receipt.getSystem(),
                Params.hex(receipt.getCapsuleId()),
                receipt.getKind(),
                receipt.getCycle(),
                receipt.getExpiresCycle(),
                Params.onion(receipt.getProver()),
                Params.hex(receipt.getSlot()),
                Params.hex(receipt.getAnchor()),
                Params.hex(receipt.getEvidenceId()),
                Params.hex(receipt.getEncoded()),
                receipt.getProvesList(),
                receipt.getDoesNotProveList());
    }
}
