package org.nonos.mesh.protocol.secret;

import java.util.Optional;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/** Inflates one archive entry into a scanner of its own. Data that does not inflate ends the entry. */
final class DeflatedEntry {

    private final Inflater inflater = new Inflater(true);
    private final byte[] inflated = new byte[8 * 1024];
    private final String path;
    private final SecretScanner scanner;
    private int headerBytesLeft;
    private boolean ended;

    /** @param headerBytes how many of the bytes to come precede the entry's data */
    DeflatedEntry(String path, int headerBytes, SecretScanner scanner) {
        this.path = path;
        this.headerBytesLeft = headerBytes;
        this.scanner = scanner;
    }

    Optional<FoundSecret> update(byte[] bytes, int offset, int length) {
        int skipped = Math.min(headerBytesLeft, length);
        headerBytesLeft -= skipped;
        inflater.setInput(bytes, offset + skipped, length - skipped);
        try {
            for (int got = inflater.inflate(inflated); got > 0; got = inflater.inflate(inflated)) {
                if (!scanner.acceptInflated(inflated, got)) {
                    return finish();
                }
            }
            return inflater.finished() ? finish() : Optional.empty();
        } catch (DataFormatException e) {
            return finish();
        }
    }

    Optional<FoundSecret> finish() {
        ended = true;
        inflater.end();
        return scanner.finish().map(found -> found.within(path));
    }

    boolean hasEnded() {
        return ended;
    }
}
