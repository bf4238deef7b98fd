package org.nonos.mesh.proof.formats;

import static org.nonos.mesh.proof.formats.Refusal.required;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.nonos.mesh.proof.attached.Risc0Digests;
import org.nonos.mesh.proof.groth16.Decimals;
import org.nonos.mesh.proof.groth16.JsonTree;
import org.nonos.mesh.protocol.text.SavedBytes;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Reads a RISC Zero receipt as serde_json writes it, and the fixture of SP1's project template. Nothing in them is believed:
 * the public inputs are derived again from the program and the journal.
 */
final class ZkvmJson {

    private ZkvmJson() {}

    static ZkvmFile read(JsonTree tree) {
        if (tree.field("inner").isPresent()) {
            return receipt(tree);
        }
        if (tree.field("vkey").isPresent()) {
            String values = tree.field("public_values").isPresent() ? "public_values" : "publicValues";
            return new ZkvmFile(
                    hex(tree, "proof"),
                    Optional.of(digest(hex(tree, "vkey"))),
                    tree.field(values).map(present -> hex(tree, values)));
        }
        if (tree.field("seal").isPresent()) {
            return new ZkvmFile(
                    hex(tree, "seal"),
                    tree.field("image_id").map(_ -> digest(hex(tree, "image_id"))),
                    tree.field("journal").map(_ -> hex(tree, "journal")));
        }
        CircuitJson.requireGroth16(tree);
        throw new Refusal(
                "wrong-file",
                "it is JSON, but is not laid out as a RISC Zero receipt, an SP1 fixture, or a key or proof of snarkjs, gnark or ZoKrates."
                        + " docs/spec/proof-formats.md lists their fields");
    }

    private static ZkvmFile receipt(JsonTree tree) {
        if (tree.at("inner", "Fake").isPresent()) {
            throw Refusal.fake();
        }
        if (tree.at("inner", "Composite").or(() -> tree.at("inner", "Succinct")).isPresent()) {
            throw Refusal.notGroth16("STARK", ZkvmFile.ASK_FOR_GROTH16);
        }
        JsonTree inner = required(tree, "inner", "Groth16");
        if (inner.at("claim", "Value", "exit_code")
                .filter(code -> !code.text("Halted").equals("0"))
                .isPresent()) {
            throw ZkvmFile.failedRun();
        }
        byte[] prefix =
                Arrays.copyOf(words(required(inner, "verifier_parameters")).toArray(), ZkvmFile.PREFIX_BYTES);
        byte[] seal = new ByteWriter()
                .bytes(prefix)
                .bytes(littleEndian(required(inner, "seal"), 1))
                .toArray();
        return new ZkvmFile(
                seal,
                inner.at("claim", "Value", "pre").map(ZkvmJson::imageId),
                Optional.of(littleEndian(required(tree, "journal", "bytes"), 1)));
    }

    private static Bytes32 imageId(JsonTree state) {
        return state.field("Pruned")
                .map(ZkvmJson::words)
                .orElseGet(() -> Risc0Digests.systemState(
                        words(required(state, "Value", "merkle_root")),
                        ByteBuffer.wrap(number(required(state, "Value", "pc"), Integer.BYTES))
                                .getInt()));
    }

    /** RISC Zero writes a digest as eight little-endian words. */
    private static Bytes32 words(JsonTree row) {
        return digest(littleEndian(row, Integer.BYTES));
    }

    private static Bytes32 digest(byte[] bytes) {
        if (bytes.length != Bytes32.LENGTH) {
            throw new Refusal(
                    "wrong-length", "a digest or the program's key does not have 32 bytes. Save the file again");
        }
        return Bytes32.of(bytes);
    }

    private static byte[] littleEndian(JsonTree row, int width) {
        ByteWriter out = new ByteWriter();
        for (JsonTree item : row.items()) {
            byte[] number = number(item, width);
            for (int i = width - 1; i >= 0; i--) {
                out.u8(Byte.toUnsignedInt(number[i]));
            }
        }
        return out.toArray();
    }

    private static byte[] number(JsonTree item, int width) {
        return Decimals.number(item, width, "", "")
                .asOptional()
                .orElseThrow(() ->
                        new Refusal("bad-number", "a number in the receipt is out of range. Save the file again"));
    }

    private static byte[] hex(JsonTree tree, String name) {
        if (required(tree, name) instanceof JsonTree.Text(String text)
                && SavedBytes.parse(text) instanceof Decoded.Ok<byte[]>(byte[] bytes)) {
            return bytes;
        }
        throw new Refusal("bad-text", "its field " + name + " must be an even number of hexadecimal digits");
    }
}
