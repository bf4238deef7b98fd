package org.nonos.mesh.admin.capsule;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.nonos.mesh.admin.Call;

/** Holds a prover's files and options for {@link ProofApi}. It is immutable, so each method returns a new form. */
public final class ProofForm {

    private final Map<String, byte[]> fields;

    /** Takes the proof's file in any format that {@code mesh proof verify} reads. */
    public ProofForm(byte[] proof) {
        this(Map.of("proof", proof.clone()));
    }

    private ProofForm(Map<String, byte[]> fields) {
        this.fields = fields;
    }

    /** Adds a circuit's verifying key, and the positions of the two inputs that hold the content's hash. */
    public ProofForm key(byte[] file, int firstHashInput, int secondHashInput) {
        return with("key", file).with("hashInputs", utf8(firstHashInput + "," + secondHashInput));
    }

    /** Adds a circuit's public inputs. */
    public ProofForm inputs(byte[] file) {
        return with("inputs", file);
    }

    /** Names a zkVM's program, as in {@code risc0:IMAGE_ID@32}. */
    public ProofForm program(String name) {
        return with("program", utf8(name));
    }

    /** Adds a program's journal. */
    public ProofForm journal(byte[] file) {
        return with("journal", file);
    }

    /** Adds the content's SHA-256 in hexadecimal, which can replace a journal that is the content. */
    public ProofForm sha256(String hex) {
        return with("sha256", utf8(hex));
    }

    <T> Call<T> sentWith(Call<T> call) {
        String boundary = UUID.randomUUID().toString();
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        fields.forEach((name, value) -> {
            body.writeBytes(utf8("--" + boundary + "\r\nContent-Disposition: form-data; name=\"" + name
                    + "\"\r\nContent-Type: application/octet-stream\r\n\r\n"));
            body.writeBytes(value);
            body.writeBytes(utf8("\r\n"));
        });
        body.writeBytes(utf8("--" + boundary + "--\r\n"));
        return call.bytes(body.toByteArray())
                .header("Content-Type", "multipart/form-data; boundary=" + boundary)
                .repeatable();
    }

    private ProofForm with(String name, byte[] value) {
        Map<String, byte[]> more = new TreeMap<>(fields);
        more.put(name, value.clone());
        return new ProofForm(more);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
