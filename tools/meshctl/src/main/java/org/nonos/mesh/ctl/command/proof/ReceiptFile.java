package org.nonos.mesh.ctl.command.proof;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.proof.export.ReceiptExport;
import org.nonos.mesh.protocol.text.SavedBytes;
import org.nonos.mesh.protocol.text.SavedText;
import org.nonos.mesh.protocol.wire.Decoded;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A receipt's bytes out of a file: as {@code -o} writes them, printed as hexadecimal digits or base64, or within what
 * {@code --json} prints.
 */
final class ReceiptFile {

    /** More than any receipt has; the node says how many are too many. */
    private static final int MAX_RECEIPT_BYTES = 16_384;

    /** Printed, and with what JSON says about it, in UTF-16. */
    private static final int MAX_FILE_BYTES = 8 * ReceiptExport.MAX_BYTES;

    private static final String ENCODED = "encoded";

    private ReceiptFile() {}

    /** What a file holds: a receipt, and the export around it if there is one. */
    record Content(byte[] receipt, Optional<ReceiptExport> export) {}

    static Content read(Path file) {
        byte[] bytes = bytes(file);
        return switch (ReceiptExport.decode(bytes)) {
            case Decoded.Ok<ReceiptExport>(ReceiptExport export) ->
                new Content(export.receipt().encode(), Optional.of(export));
            case Decoded.Refused<ReceiptExport> no
            when no.code().equals(ReceiptExport.NO_EXPORT) ->
                new Content(Arrays.copyOf(bytes, Math.min(bytes.length, MAX_RECEIPT_BYTES)), Optional.empty());
            case Decoded.Refused<ReceiptExport> no ->
                throw new CtlFailure(
                        ExitCode.FAILED, file + " is a damaged export (" + no.detail() + "); copy it again");
        };
    }

    private static byte[] bytes(Path file) {
        byte[] saved = saved(file);
        Decoded<byte[]> receipt =
                SavedText.decode(saved) instanceof Decoded.Ok<String>(String text) ? parse(text) : Decoded.ok(saved);
        return switch (receipt) {
            case Decoded.Ok<byte[]>(byte[] bytes)
            when bytes.length == 0 -> throw new CtlFailure(ExitCode.FAILED, file + " holds no receipt: it is empty");
            case Decoded.Ok<byte[]>(byte[] bytes) -> bytes;
            case Decoded.Refused<byte[]>(String code, String detail) ->
                throw new CtlFailure(ExitCode.FAILED, file + " holds no receipt: " + detail);
        };
    }

    private static byte[] saved(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(MAX_FILE_BYTES);
        } catch (IOException e) {
            throw new CtlFailure(
                    ExitCode.NOT_FOUND, "there is no readable file " + file + "; check the path and its permissions");
        }
    }

    private static Decoded<byte[]> parse(String text) {
        int from = text.indexOf('{');
        if (from < 0) {
            return SavedBytes.parse(text);
        }
        try {
            // Without what a mail or a page has around it.
            JsonNode tree =
                    JsonMapper.shared().readTree(text.substring(from, Math.max(text.lastIndexOf('}') + 1, from + 1)));
            JsonNode receipt = tree.has(ENCODED) ? tree : tree.path("receipt");
            return receipt.path(ENCODED).isString()
                    ? SavedBytes.parse(receipt.path(ENCODED).asString(""))
                    : Decoded.refused("no-receipt", "its JSON has no field " + ENCODED);
        } catch (JacksonException e) {
            return Decoded.refused("bad-json", "it is not valid JSON: " + e.getOriginalMessage());
        }
    }
}
