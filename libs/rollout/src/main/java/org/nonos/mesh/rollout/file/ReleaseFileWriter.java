package org.nonos.mesh.rollout.file;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.zone.ZoneCipher;

/** Makes a release file one segment at a time. It is not thread-safe. */
public final class ReleaseFileWriter {

    private final FileHeader header;
    private final ZoneCipher cipher;
    private final InputStream body;
    private boolean begun;
    private int segment;

    /**
     * @param content gives the bytes of the release, as they are needed
     * @param secrets each open the file
     */
    public ReleaseFileWriter(
            FileRecords records,
            InputStream content,
            FileHeader.Audience audience,
            List<byte[]> secrets,
            RandomGenerator random) {
        byte[] encoded = records.encode();
        byte[] start = new ByteWriter().u32(encoded.length).bytes(encoded).toArray();
        byte[] key = ZoneCipher.randomKey(random);
        this.header =
                FileHeader.create(audience, start.length + records.release().length(), key, secrets, random);
        this.cipher = header.bodyCipher(key);
        this.body = new SequenceInputStream(new ByteArrayInputStream(start), content);
    }

    public FileHeader header() {
        return header;
    }

    /** Returns the next bytes of the file, or nothing at its end. */
    public Optional<byte[]> next() throws IOException {
        if (!begun) {
            begun = true;
            return Optional.of(header.encode());
        }
        long left = header.bodyBytes() - (long) segment * FileHeader.SEGMENT_BYTES;
        if (left <= 0) {
            return Optional.empty();
        }
        byte[] plain = new byte[(int) Math.min(left, FileHeader.SEGMENT_BYTES)];
        if (body.readNBytes(plain, 0, plain.length) < plain.length) {
            throw new IOException("the content is shorter than its manifest says");
        }
        return Optional.of(cipher.encrypt(segment++, plain, plain.length));
    }
}
