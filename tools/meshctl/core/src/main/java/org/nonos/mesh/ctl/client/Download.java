package org.nonos.mesh.ctl.client;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import org.nonos.mesh.protocol.text.Plurals;

/** Bytes on their way from a node. They end when they are whole; a node that falls silent ends them with a sentence. */
public final class Download implements AutoCloseable {

    /** Longer than a node's disk ever takes for the next bytes. */
    static final Duration PATIENCE = Duration.ofSeconds(60);

    private final URI node;
    private final InputStream in;
    private final long length;
    private final String disposition;
    private final Duration patience;
    private volatile long waitingSinceNanos;
    private volatile boolean waiting;
    private volatile boolean silent;
    private volatile boolean closed;
    private long done;

    /** @param length in bytes, -1 where the node does not tell */
    Download(URI node, InputStream in, long length, Duration patience, String disposition) {
        this.disposition = disposition;
        this.node = node;
        this.in = in;
        this.length = length;
        this.patience = patience;
        Thread.ofVirtual().name("mesh-download-watch").start(this::watch);
    }

    /** In bytes; -1 where the node does not tell. */
    public long length() {
        return length;
    }

    /**
     * @return how many bytes there were, -1 at the end
     * @throws CtlFailure when the node stops before it
     */
    public int read(byte[] buffer) {
        return read(buffer, 0, buffer.length);
    }

    private int read(byte[] buffer, int offset, int wanted) {
        waitingSinceNanos = System.nanoTime();
        waiting = true;
        try {
            int got = in.read(buffer, offset, wanted);
            if (got < 0 && done < length) {
                throw brokeOff();
            }
            done += Math.max(0, got);
            return got;
        } catch (IOException e) {
            throw brokeOff();
        } finally {
            waiting = false;
        }
    }

    /** The same bytes and failures as a stream. */
    public InputStream stream() {
        return new InputStream() {
            @Override
            public int read(byte[] buffer, int offset, int wanted) {
                return Download.this.read(buffer, offset, wanted);
            }

            @Override
            public int read() {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }
        };
    }

    private CtlFailure brokeOff() {
        return new CtlFailure(
                ExitCode.UNREACHABLE,
                "the node at " + node
                        + (silent ? " has sent nothing for " + patience.toSeconds() + " s" : " stopped answering")
                        + ", after " + done + (length < 0 ? "" : " of " + length)
                        + Plurals.form(length < 0 ? done : length, " byte", " bytes"));
    }

    private void watch() {
        try {
            while (!closed) {
                Thread.sleep(patience.dividedBy(60));
                if (waiting && System.nanoTime() - waitingSinceNanos > patience.toNanos()) {
                    silent = true;
                    in.close(); // ends the read that waits
                    return;
                }
            }
        } catch (InterruptedException | IOException e) {
            // Nothing is left to watch.
        }
    }

    @Override
    public void close() {
        closed = true;
        try {
            in.close();
        } catch (IOException e) {
            // Whatever was needed of it has been read.
        }
    }

    /** Whether the node names it as a file with this ending, of ASCII. */
    public boolean endsWith(String ending) {
        return disposition.endsWith(ending);
    }
}
