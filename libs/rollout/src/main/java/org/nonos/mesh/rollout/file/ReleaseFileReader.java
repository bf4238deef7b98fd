package org.nonos.mesh.rollout.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.zone.ZoneCipher;

/**
 * Reads the body of a release file one segment at a time: first {@link #records}, and then {@link #content} until that is empty. The
 * caller must still compare the content with its manifest. It is not thread-safe, and must not be used after a refusal.
 */
public final class ReleaseFileReader {

    private final FileHeader header;
    private final ZoneCipher cipher;
    private final InputStream in;
    private ByteBuffer plain = ByteBuffer.allocate(0);
    private int segment;
    private long readBytes = FileHeader.BYTES;

    /** @param in stands directly after the header */
    public ReleaseFileReader(FileHeader header, byte[] key, InputStream in) {
        this.header = header;
        this.cipher = header.bodyCipher(key);
        this.in = in;
    }

    public Decoded<FileRecords> records() throws IOException {
        Decoded<byte[]> prefix = exactly(Integer.BYTES);
        if (prefix instanceof Decoded.Refused<byte[]>(String code, String detail)) {
            return Decoded.refused(code, detail);
        }
        long length = new ByteReader(prefix.asOptional().orElseThrow()).u32();
        if (length > FileRecords.MAX_BYTES) {
            return FileRefusals.altered();
        }
        return exactly((int) length).then(bytes -> switch (FileRecords.decode(bytes)) {
            case Decoded.Ok<FileRecords>(FileRecords records) ->
                records.release().length() == header.bodyBytes() - Integer.BYTES - length
                        ? Decoded.ok(records)
                        : FileRefusals.altered();
            case Decoded.Refused<FileRecords>(String _, String detail) ->
                Decoded.refused("altered", "the file was altered: " + detail);
        });
    }

    private Decoded<byte[]> exactly(int length) throws IOException {
        ByteBuffer all = ByteBuffer.allocate(length);
        while (all.hasRemaining()) {
            Decoded<byte[]> part = next(all.remaining());
            if (!part.isOk()) {
                return part;
            }
            byte[] bytes = part.asOptional().orElseThrow();
            if (bytes.length == 0) {
                return FileRefusals.altered();
            }
            all.put(bytes);
        }
        return Decoded.ok(all.array());
    }

    /** Returns the next bytes of the release. It returns none only after the whole file was found intact. */
    public Decoded<byte[]> content() throws IOException {
        return next(FileHeader.SEGMENT_BYTES);
    }

    private Decoded<byte[]> next(int maxBytes) throws IOException {
        if (!plain.hasRemaining()) {
            long left = header.fileBytes() - readBytes;
            if (left == 0) {
                return in.read() < 0 ? Decoded.ok(new byte[0]) : FileRefusals.overlong();
            }
            byte[] sealed = new byte[(int) Math.min(left, FileHeader.SEGMENT_BYTES + ZoneCipher.TAG_BYTES)];
            int count = in.readNBytes(sealed, 0, sealed.length);
            readBytes += count;
            if (count < sealed.length) {
                return FileRefusals.cutOff(readBytes, header.fileBytes());
            }
            Optional<byte[]> opened = cipher.decrypt(segment++, sealed);
            if (opened.isEmpty()) {
                return FileRefusals.altered();
            }
            plain = ByteBuffer.wrap(opened.get());
        }
        byte[] part = new byte[Math.min(maxBytes, plain.remaining())];
        plain.get(part);
        return Decoded.ok(part);
    }
}
