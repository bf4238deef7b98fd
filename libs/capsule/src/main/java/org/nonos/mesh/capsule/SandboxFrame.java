package org.nonos.mesh.capsule;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import org.nonos.mesh.protocol.text.Plurals;

/**
 * A message on the pipe to or from a runner: {@code number u32 | length u32 | message}.
 *
 * @param number of the question; 0 answers the capsule's bytes, which come first and unframed behind their length
 */
public record SandboxFrame(int number, SandboxMessage message) {

    /** And flushes. One thread at a time. */
    public void write(DataOutputStream out) throws IOException {
        byte[] bytes = message.toBytes();
        out.writeInt(number);
        out.writeInt(bytes.length);
        out.write(bytes);
        out.flush();
    }

    /** @throws IOException at the end of the pipe, and for what is no frame */
    public static SandboxFrame read(DataInputStream in) throws IOException {
        int number = in.readInt();
        int length = in.readInt();
        if (length < 0 || length > SandboxMessage.MOST_BYTES) {
            throw new IOException("a frame of " + Plurals.count(length, "byte"));
        }
        return new SandboxFrame(
                number,
                SandboxMessage.decode(in.readNBytes(length))
                        .asOptional()
                        .orElseThrow(() -> new IOException("a broken frame")));
    }
}
