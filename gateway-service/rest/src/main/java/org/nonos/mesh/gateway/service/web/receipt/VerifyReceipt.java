package org.nonos.mesh.gateway.service.web.receipt;

import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.state.ReceiptVerdict;
import org.nonos.mesh.local.state.StateGrpc;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "verifies a receipt; nothing is stored")
final class VerifyReceipt {

    private static final double MICROS_PER_MILLI = 1_000;

    private final LayerCalls layers;

    VerifyReceipt(LayerCalls layers) {
        this.layers = layers;
    }

    /**
     * What came of checking.
     *
     * @param reason short and countable; empty if it is valid
     * @param receipt what it says, if it is valid
     */
    record VerdictJson(
            boolean valid,
            String reason,
            double verifyingMillis,
            @Nullable ReceiptJson receipt) {
        static VerdictJson of(ReceiptVerdict verdict) {
            return new VerdictJson(
                    verdict.getValid(),
                    verdict.getReason(),
                    verdict.getVerifyingMicros() / MICROS_PER_MILLI,
                    verdict.getValid() ? ReceiptJson.of(verdict.getReceipt()) : null);
        }
    }

    @PostMapping("/receipts/verify")
    Mono<VerdictJson> verify(@RequestBody EncodedJson asked) {
        return layers.state(StateGrpc.StateStub::verifyReceipt, asked.bytes(), LayerCalls.LONG)
                .map(VerdictJson::of);
    }
}
