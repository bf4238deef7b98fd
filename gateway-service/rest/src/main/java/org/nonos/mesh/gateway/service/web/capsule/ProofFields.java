package org.nonos.mesh.gateway.service.web.capsule;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.proof.formats.ProofSource;
import org.nonos.mesh.proof.formats.UserFile;
import org.nonos.mesh.protocol.text.SavedText;
import org.nonos.mesh.protocol.text.TypedId;
import org.nonos.mesh.protocol.wire.Bytes32;

/** These fields of a form describe a proof, as the options of {@code mesh capsule publish} do. */
record ProofFields(
        UserFile proof,
        @Nullable UserFile key,
        @Nullable UserFile inputs,
        @Nullable String hashInputs,
        @Nullable String program,
        @Nullable UserFile journal,
        @Nullable String sha256) {

    static ProofFields of(Map<String, byte[]> form) {
        UserFile proof = file(form, "proof");
        if (proof == null) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST, "The form needs the field proof, as in curl -F proof=@proof.json.");
        }
        return new ProofFields(
                proof,
                file(form, "key"),
                file(form, "inputs"),
                text(form, "hashInputs"),
                text(form, "program"),
                file(form, "journal"),
                text(form, "sha256"));
    }

    ProofSource source() {
        return new ProofSource(proof, key, inputs, hashInputs, program, journal);
    }

    /** The output of sha256sum has the file's name after the hash. */
    Optional<Bytes32> contentHash() {
        return Optional.ofNullable(sha256)
                .map(typed -> TypedId.parse(typed.strip().split("\\s", 2)[0])
                        .asOptional()
                        .orElseThrow(() -> CallFailure.badRequest(
                                ErrorCodes.BAD_REQUEST,
                                "sha256 must be the content's hash as 64 hexadecimal digits.")));
    }

    private static @Nullable UserFile file(Map<String, byte[]> form, String name) {
        byte[] bytes = form.get(name);
        if (bytes == null) {
            return null;
        }
        // A journal can be any text, but no other file looks like a path.
        if (!name.equals("journal")
                && new String(bytes, StandardCharsets.ISO_8859_1).matches("[\\w./-]{1,200}\\.[a-z]{2,5}")) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST,
                    "The field " + name + " holds a file's name instead of its content. With curl, write -F " + name
                            + "=@FILE.");
        }
        return new UserFile("the field " + name, bytes);
    }

    private static @Nullable String text(Map<String, byte[]> form, String name) {
        byte[] bytes = form.get(name);
        return bytes == null
                ? null
                : SavedText.read(
                        bytes,
                        why -> CallFailure.badRequest(ErrorCodes.BAD_REQUEST, "The field " + name + " " + why + "."));
    }
}
