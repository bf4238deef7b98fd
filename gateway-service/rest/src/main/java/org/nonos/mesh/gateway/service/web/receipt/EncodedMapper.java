package org.nonos.mesh.gateway.service.web.receipt;

import com.google.protobuf.ByteString;
import java.util.HexFormat;
import java.util.Objects;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.receipt.EncodedJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.local.state.ReceiptBytes;

/** Decodes {@link EncodedJson}. */
final class EncodedMapper {

    private EncodedMapper() {}

    static ReceiptBytes bytes(EncodedJson asked) {
        try {
            byte[] bytes = HexFormat.of().parseHex(Params.word(Objects.requireNonNullElse(asked.encoded(), "")));
            return ReceiptBytes.newBuilder()
                    .setEncoded(ByteString.copyFrom(bytes))
                    .build();
        } catch (IllegalArgumentException e) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_RECEIPT, "A receipt's bytes must be given as hexadecimal digits.");
        }
    }
}
