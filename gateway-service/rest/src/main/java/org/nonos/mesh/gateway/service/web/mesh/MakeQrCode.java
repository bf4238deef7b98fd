package org.nonos.mesh.gateway.service.web.mesh;

import com.google.zxing.BarcodeFormat;
import com.google.zxing.WriterException;
import com.google.zxing.qrcode.QRCodeWriter;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.node.NewQrCodeJson;
import org.nonos.mesh.admin.node.QrCodeJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Blocking;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Encodes ASCII text, such as a link, as a QR code.")
record MakeQrCode() {

    @PostMapping("/qr-codes")
    Mono<QrCodeJson> makeQrCode(@RequestBody NewQrCodeJson body) {
        String text = body.text();
        if (text == null || !text.matches("\\p{ASCII}+")) {
            throw CallFailure.badRequest(ErrorCodes.BAD_REQUEST, "Give an ASCII text as {\"text\": \"...\"}.");
        }
        return Blocking.call(() -> new QrCodeJson(encode(text)));
    }

    static @Nullable String encode(String text) {
        try {
            return new QRCodeWriter()
                    .encode(text, BarcodeFormat.QR_CODE, 0, 0)
                    .toString("1", "0")
                    .strip();
        } catch (WriterException tooLong) {
            return null;
        }
    }
}
