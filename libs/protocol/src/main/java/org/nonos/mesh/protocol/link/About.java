package org.nonos.mesh.protocol.link;

import java.util.regex.Pattern;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Tells a peer what its operator needs to know of this node: {@code cycle seconds u32 | release text}. Further bytes are skipped.
 *
 * @param release has 1 to 32 letters, digits, dots, hyphens or plus signs
 */
public record About(long cycleSeconds, String release) {
    private static final int MAX_RELEASE_BYTES = 32;
    private static final Pattern RELEASE = Pattern.compile("[0-9A-Za-z.+-]+");

    public byte[] encode() {
        return new ByteWriter().u32(cycleSeconds).text(release).toArray();
    }

    public static Decoded<About> decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        long cycleSeconds = in.u32();
        String release = in.text(MAX_RELEASE_BYTES);
        if (!in.failed() && !RELEASE.matcher(release).matches()) {
            in.fail("bad-release", "the release is not a version number");
        }
        in.bytes(in.remaining());
        return in.finish(() -> new About(cycleSeconds, release));
    }
}
