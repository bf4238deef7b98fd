package org.nonos.mesh.gateway.service.web;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.kit.store.StoreTrouble;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.server.reactive.ServerHttpRequest;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Collects the body of one request for an endpoint that needs all of it at once. Only bytes that have arrived count against the
 * {@link BodyBudget}, whatever length the client has announced. A large body waits in a temporary file until it is complete.
 */
public final class WholeBody {

    static final String ATTRIBUTE = "mesh.body";
    static final int MAX_MEMORY_BYTES = 32 * 1024;

    /** Most clients read the answer only after they have sent everything, so a refused body is read for a moment and dropped. */
    private static final Duration DROP_TIMEOUT = Duration.ofSeconds(1);

    /** The JDK copies a larger read through a native buffer of the same size, and keeps that buffer. */
    private static final int READ_BYTES = 64 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(WholeBody.class);

    private final BodyBudget budget;
    private final Path folder;
    private final Sinks.Empty<Void> refused = Sinks.empty();
    private byte[] start = new byte[0];
    private @Nullable FileChannel file;
    private volatile boolean usesDisk;
    private volatile @Nullable CallFailure refusal;
    private boolean released;
    private int length;
    private long memoryBytes;
    private long diskBytes;

    WholeBody(BodyBudget budget, Path folder) {
        this.budget = budget;
        this.folder = folder;
    }

    /**
     * Returns the request's body, or nothing if it has none.
     *
     * @param tooLong is the sentence with which a body of more than {@code maxBytes} is refused
     */
    public static Mono<byte[]> read(ServerHttpRequest request, int maxBytes, String tooLong) {
        WholeBody body =
                (WholeBody) Objects.requireNonNull(request.getAttributes().get(ATTRIBUTE));
        long announced = request.getHeaders().getContentLength();
        // Each buffer is copied at once, because DataBufferUtils.join releases buffers twice when a body is refused.
        return request.getBody()
                .map(JsonBodies::drain)
                .takeUntilOther(body.refused.asMono().then(Mono.delay(DROP_TIMEOUT)))
                .concatMap(piece ->
                        body.add(piece, announced, maxBytes, tooLong).onErrorResume(CallFailure.class, body::refuse))
                .then(Mono.defer(() -> body.usesDisk ? Blocking.call(body::finish) : Mono.just(body.finish())))
                .filter(bytes -> bytes.length > 0);
    }

    private synchronized Mono<Void> add(byte[] piece, long announced, int maxBytes, String tooLong) {
        if (refusal != null || released) {
            return Mono.empty();
        }
        if (piece.length > maxBytes - length || announced > maxBytes) {
            return Mono.error(new CallFailure(CallFailure.Kind.TOO_LARGE, ErrorCodes.TOO_LARGE, tooLong));
        }
        length += piece.length;
        if (!usesDisk && Math.max(length, announced) <= MAX_MEMORY_BYTES) {
            if (length == announced) {
                return Mono.fromRunnable(() -> keepLast(piece));
            }
            if (budget.takeForPart(piece.length)) {
                keep(piece, piece.length);
                return Mono.empty();
            }
        }
        usesDisk = true;
        return Blocking.run(() -> write(piece));
    }

    private synchronized void keepLast(byte[] piece) {
        if (!released) {
            keep(piece, budget.takeForWhole(piece.length));
        }
    }

    private void keep(byte[] piece, long countedBytes) {
        memoryBytes += countedBytes;
        start = Arrays.copyOf(start, length);
        System.arraycopy(piece, 0, start, length - piece.length, piece.length);
    }

    private synchronized void write(byte[] piece) {
        if (released) {
            return;
        }
        budget.takeDisk(start.length + piece.length);
        diskBytes += start.length + piece.length;
        try {
            if (file == null) {
                // The operating system deletes this file even if the node is killed.
                file = FileChannel.open(
                        Files.createTempFile(folder, "request-", ".tmp"),
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.DELETE_ON_CLOSE);
            }
            OutputStream out = Channels.newOutputStream(file);
            out.write(start);
            out.write(piece);
        } catch (IOException e) {
            throw diskFailure(e);
        }
        dropMemory();
    }

    private synchronized byte[] finish() {
        if (refusal != null) {
            throw refusal;
        }
        if (released) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST, "The connection was closed before the request was complete.");
        }
        FileChannel written = file;
        if (written == null) {
            return start;
        }
        memoryBytes += budget.takeForWhole(length);
        byte[] whole = new byte[length];
        try {
            DataInputStream in = new DataInputStream(Channels.newInputStream(written.position(0)));
            for (int at = 0; at < length; at += READ_BYTES) {
                in.readFully(whole, at, Math.min(READ_BYTES, length - at));
            }
        } catch (IOException e) {
            throw diskFailure(e);
        }
        dropFile();
        return whole;
    }

    private CallFailure diskFailure(IOException cause) {
        StoreTrouble trouble = StoreTrouble.of(cause, folder);
        return CallFailure.ofDisk(
                trouble,
                "The node cannot store the body of this request: " + trouble.sentence() + ". "
                        + trouble.remedyForRequest());
    }

    private Mono<Void> refuse(CallFailure failure) {
        refusal = failure;
        release();
        refused.emitEmpty(Sinks.EmitFailureHandler.FAIL_FAST);
        return Mono.empty();
    }

    /** Gives everything back to the budget. An event loop may call this, because it does not wait for the disk. */
    void release() {
        if (usesDisk) {
            Thread.startVirtualThread(this::dropAll);
        } else {
            dropAll();
        }
    }

    private synchronized void dropAll() {
        released = true;
        dropMemory();
        dropFile();
    }

    private void dropMemory() {
        budget.giveBack(memoryBytes, 0);
        memoryBytes = 0;
        start = new byte[0];
    }

    private void dropFile() {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            LOG.warn("the temporary file of a request could not be closed: {}", e.getMessage());
        }
        file = null;
        usesDisk = false;
        budget.giveBack(0, diskBytes);
        diskBytes = 0;
    }
}
