package org.nonos.mesh.approval;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.SortedMap;
import java.util.TreeMap;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Asks maintainers to sign a statement. The options and the files are not signed or trusted, and serve only to explain a mismatch.
 *
 * @param options holds the options with which the requester has packed her folder
 * @param files describes each path of a folder, and is empty for a single file
 */
public record ApprovalRequest(Approvals unsigned, String options, SortedMap<String, String> files) {

    private static final int MAX_TEXT_BYTES = 65_535;

    public byte[] encode() {
        ByteWriter out = new ByteWriter().bytes(unsigned.encode()).text(options);
        files.forEach((path, description) -> out.text(path).text(description));
        return out.toArray();
    }

    public static Decoded<ApprovalRequest> decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        Approvals unsigned = Approvals.read(in);
        String options = text(in);
        SortedMap<String, String> files = new TreeMap<>();
        while (in.remaining() > 0 && !in.failed()) {
            files.put(text(in), text(in));
        }
        return in.finish(() -> new ApprovalRequest(unsigned, options, files));
    }

    /** A path may contain control characters. */
    private static String text(ByteReader in) {
        return new String(in.var(MAX_TEXT_BYTES), UTF_8);
    }
}
