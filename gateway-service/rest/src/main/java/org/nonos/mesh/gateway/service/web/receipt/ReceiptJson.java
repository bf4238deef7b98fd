package org.nonos.mesh.gateway.service.web.receipt;

import java.util.List;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.local.state.ReceiptView;

/** What a receipt says, and what that is worth. */
public record ReceiptJson(
        String receiptId,
        String system,
        String capsuleId,
        String kind,
        long cycle,
        long expiresCycle,
        String prover,
        String slot,
        String anchor,
        String encoded,
        List<String> proves,
        List<String> doesNotProve) {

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
                Params.hex(receipt.getEncoded()),
                receipt.getProvesList(),
                receipt.getDoesNotProveList());
    }
}
