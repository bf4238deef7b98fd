package org.nonos.mesh.gateway.service.web.receipt;

import org.nonos.mesh.admin.receipt.EncodedJson;
import org.nonos.mesh.admin.receipt.VerdictJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.state.ReceiptVerdict;
import org.nonos.mesh.local.state.StateGrpc;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Verifies a receipt without storing it.")
final class VerifyReceipt {

    private static final double MICROS_PER_MILLI = 1_000;

    private final LayerCalls layers;

    VerifyReceipt(LayerCalls layers) {
        this.layers = layers;
    }

    static VerdictJson toVerdict(ReceiptVerdict verdict) {
        return new VerdictJson(
                verdict.getValid(),
                verdict.getReason(),
                verdict.getVerifyingMicros() / MICROS_PER_MILLI,
                verdict.getValid() ? ReceiptMapper.of(verdict.getReceipt()) : null);
    }

    @PostMapping("/receipts/verify")
    Mono<VerdictJson> verify(@RequestBody EncodedJson asked) {
        return layers.state(StateGrpc.StateStub::verifyReceipt, EncodedMapper.bytes(asked), LayerCalls.LONG)
                .map(VerifyReceipt::toVerdict);
    }
}
