package org.nonos.mesh.gateway.service.web.receipt;

import com.google.protobuf.ByteString;
import java.util.HexFormat;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.local.state.ReceiptBytes;

/** A receipt's bytes, as hexadecimal digits. */
record EncodedJson(@Nullable String encoded) {

    ReceiptBytes bytes() {
        try {
            byte[] bytes = HexFormat.of().parseHex(Params.word(Objects.requireNonNullElse(encoded, "")));
            return ReceiptBytes.newBuilder()
                    .setEncoded(ByteString.copyFrom(bytes))
                    .build();
        } catch (IllegalArgumentException e) {
            throw CallFailure.badRequest("bad-receipt", "A receipt's bytes are given as hexadecimal digits.");
        }
    }
}
