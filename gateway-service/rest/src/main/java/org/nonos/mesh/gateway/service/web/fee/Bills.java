package org.nonos.mesh.gateway.service.web.fee;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import java.util.HexFormat;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.fee.BillJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.Problem;
import org.nonos.mesh.local.fees.BillRequest;
import org.nonos.mesh.local.fees.BillView;
import reactor.core.publisher.Mono;

/** What the endpoints for bills share. */
final class Bills {

    private static final Pattern REFUSAL = Pattern.compile("([a-z]+(?:-[a-z]+)*): (.+)", Pattern.DOTALL);

    private Bills() {}

    /** By its id, however that was pasted. */
    static BillRequest named(String id) {
        String digits = Params.word(id);
        if (!digits.matches("[0-9a-f]{32}")) {
            throw CallFailure.badRequest(ErrorCodes.BAD_BILL, "The id of a bill is 32 hexadecimal digits.");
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
        Matcher said =
                REFUSAL.matcher(Objects.requireNonNullElse(failure.getStatus().getDescription(), ""));
        CallFailure general = CallFailure.of(failure);
        return Problem.of(general).status().is4xxClientError() && said.matches()
                ? new CallFailure(general.kind(), said.group(1), said.group(2))
                : general;
    }
}
