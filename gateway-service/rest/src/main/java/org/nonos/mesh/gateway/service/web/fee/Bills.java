package org.nonos.mesh.gateway.service.web.fee;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import java.util.HexFormat;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.fee.BillJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.kit.local.LayerRefusal;
import org.nonos.mesh.local.fees.BillRequest;
import org.nonos.mesh.local.fees.BillView;
import reactor.core.publisher.Mono;

/** What the endpoints for bills share. */
final class Bills {

    private Bills() {}

    /** By its id, however that was pasted. */
    static BillRequest named(String id) {
        String digits = Params.word(id);
        if (!digits.matches("[0-9a-f]{32}")) {
            throw CallFailure.badRequest(ErrorCodes.BAD_BILL, "The id of a bill must be 32 hexadecimal digits.");
        }
        return BillRequest.newBuilder()
                .setBillId(ByteString.copyFrom(HexFormat.of().parseHex(digits)))
                .build();
    }

    /** A refusal keeps the code that the trust layer has given it. */
    static Mono<BillJson> answer(Mono<BillView> call) {
        return call.map(BillMapper::of).onErrorMap(StatusRuntimeException.class, Bills::refusal);
    }

    private static Throwable refusal(StatusRuntimeException failure) {
        CallFailure general = CallFailure.of(failure);
        return LayerRefusal.in(failure)
                .map(it -> new CallFailure(general.kind(), it.code(), it.sentence()))
                .orElse(general);
    }
}
