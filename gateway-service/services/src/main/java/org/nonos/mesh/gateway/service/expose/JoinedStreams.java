package org.nonos.mesh.gateway.service.expose;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.nonos.mesh.gateway.service.forwarding.ByteStream;
import org.nonos.mesh.gateway.service.forwarding.StreamFailure;
import org.nonos.mesh.onion.cell.EndReason;

/**
 * Gives each of two streams what the other sends. What one does not read the other cannot send: no more waits here than the
 * windows of two streams.
 */
final class JoinedStreams {

    private JoinedStreams() {}

    /** Done when both have ended, or one could not be had. */
    static CompletableFuture<Void> join(
            CompletableFuture<? extends ByteStream> one, CompletableFuture<? extends ByteStream> two) {
        return CompletableFuture.allOf(pump(one, two), pump(two, one)).whenComplete((done, failure) -> {
            end(one);
            end(two);
        });
    }

    /** One direction, until its end. */
    private static CompletableFuture<Void> pump(
            CompletableFuture<? extends ByteStream> from, CompletableFuture<? extends ByteStream> to) {
        return from.thenAcceptBothAsync(to, JoinedStreams::copy, CoreStream.THREADS)
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        end(from);
                        end(to);
                    }
                });
    }

    private static void copy(ByteStream from, ByteStream to) {
        try {
            for (byte[] bytes = from.read(Long.MAX_VALUE); bytes.length > 0; bytes = from.read(Long.MAX_VALUE)) {
                to.write(bytes, 0, bytes.length);
            }
            to.finish();
        } catch (StreamFailure e) {
            throw new CompletionException(e);
        }
    }

    /** Does nothing once it is over. */
    private static void end(CompletableFuture<? extends ByteStream> stream) {
        stream.thenAccept(one -> one.fail(EndReason.FAILED));
    }
}
