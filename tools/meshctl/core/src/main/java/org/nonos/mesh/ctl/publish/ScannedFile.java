package org.nonos.mesh.ctl.publish;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.protocol.secret.FoundSecret;
import org.nonos.mesh.protocol.secret.KnownSecrets;
import org.nonos.mesh.protocol.secret.SecretScanner;
import org.nonos.mesh.zone.selection.CredentialFiles;

/**
 * A regular file that was read once and searched for secrets. Reading it again gives the same bytes or fails.
 *
 * @param crc CRC-32 of its content
 * @param nodeSecret present if it must never be published
 * @param privateKey whether it is another program's private key
 */
public record ScannedFile(FileVersion version, long crc, Optional<FoundSecret> nodeSecret, boolean privateKey) {

    /**
     * @param progress is told how many bytes of this file have been read
     * @throws CtlFailure if the file cannot be read, or is no longer that version
     */
    public static ScannedFile scan(FileVersion version, KnownSecrets known, LongConsumer progress) {
        SecretScanner scanner = new SecretScanner(known, version.path().toString());
        CRC32 crc = new CRC32();
        byte[] block = new byte[(int) Math.min(BlockInputStream.BLOCK_BYTES, version.bytes() + 1)];
        boolean privateKey = false;
        long done = 0;
        try (InputStream in = version.open()) {
            int got;
            while (done <= version.bytes() && (got = in.readNBytes(block, 0, block.length)) > 0) {
                privateKey |= done == 0 && CredentialFiles.isPrivateKey(block, got);
                crc.update(block, 0, got);
                done += got;
                progress.accept(done);
                if (scanner.update(block, 0, got).isPresent()) {
                    break;
                }
            }
            Optional<FoundSecret> secret = scanner.finish();
            if (secret.isEmpty()) {
                version.requireUnchanged();
                if (done != version.bytes()) {
                    throw version.changedFailure();
                }
            }
            return new ScannedFile(version, crc.getValue(), secret, privateKey);
        } catch (IOException e) {
            throw FileTrouble.reading(version.path(), e);
        }
    }

    /** If the file has changed, the stream throws a {@link CtlFailure} in place of its last bytes, so no reader gets all. */
    public InputStream open() throws IOException {
        CheckedInputStream in = new CheckedInputStream(version.open(), new CRC32());
        return new BlockInputStream() {
            private long left = version.bytes();

            @Override
            int readBlock(byte[] bytes, int offset, int length) throws IOException {
                int wanted = (int) Math.min(length, left);
                left -= wanted;
                // The checksum sees writes through a memory mapping, which need not change the file's times.
                if (in.readNBytes(bytes, offset, wanted) < wanted
                        || (left == 0 && in.getChecksum().getValue() != crc)) {
                    throw version.changedFailure();
                }
                // Not again after the last bytes: whoever has them may have published them.
                if (left == 0 && (wanted > 0 || version.bytes() == 0)) {
                    version.requireUnchanged();
                }
                return wanted == 0 ? -1 : wanted;
            }

            @Override
            public void close() throws IOException {
                in.close();
            }
        };
    }
}
