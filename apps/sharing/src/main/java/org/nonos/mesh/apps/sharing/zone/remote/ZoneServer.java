package org.nonos.mesh.apps.sharing.zone.remote;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneEvent;
import org.nonos.mesh.apps.sharing.zone.message.ReplyCodec;
import org.nonos.mesh.apps.sharing.zone.message.RequestCodec;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.zone.ZoneId;

/**
 * The answering end of streams, with its limits. The node and each hidden service have their own: a common limit could be filled
 * through one and probed through the other.
 */
public final class ZoneServer {

    private static final int MAX_JOINED_REPLIES = 4;

    private final ZoneContext context;
    private final Function<ZoneRequest, ZoneReply> handler;
    private final Consumer<ZoneId> saturated;
    private final Semaphore streams;
    private final Semaphore readers;
    private final HeadBudget heads;

    /**
     * @param maxReaders streams that fetch chunks; there may be twice as many in all
     * @param saturated is told the zone of each reader that is turned away
     */
    public ZoneServer(
            ZoneContext context,
            int maxReaders,
            HeadBudget heads,
            Function<ZoneRequest, ZoneReply> handler,
            Consumer<ZoneId> saturated) {
        this.context = context;
        this.handler = handler;
        this.saturated = saturated;
        this.streams = new Semaphore(2 * maxReaders);
        this.readers = new Semaphore(maxReaders);
        this.heads = heads;
    }

    /** Blocks until the stream ends, and closes it. */
    public void serve(BytePipe pipe) {
        if (!streams.tryAcquire()) {
            context.count(ZoneEvent.BUSY);
            pipe.close();
            return;
        }
        try (pipe;
                Session session = new Session()) {
            while (true) {
                pipe.writeMessages(session.answerNext(pipe));
            }
        } catch (IOException e) {
            // Every stream ends this way, and its origin is unknown, so there is nobody to blame.
        } finally {
            streams.release();
        }
    }

    private final class Session implements AutoCloseable {
        private boolean reading;

        /** Each write takes a whole cell, so a confirmation waits for the next one if that request has begun to arrive. */
        List<byte[]> answerNext(BytePipe pipe) throws IOException {
            List<byte[]> replies = new ArrayList<>();
            ZoneReply reply;
            do {
                reply = answer(pipe.readMessage());
                replies.add(ReplyCodec.encode(reply));
            } while (reply instanceof ZoneReply.Done && replies.size() < MAX_JOINED_REPLIES && pipe.hasUnread());
            return replies;
        }

        private ZoneReply answer(byte[] message) throws IOException {
            if (RequestCodec.carriesHead(message) && !heads.take(message)) {
                return busy();
            }
            Decoded<ZoneRequest> decoded = RequestCodec.decode(message);
            if (decoded.refusalCode().equals(RequestCodec.UNKNOWN_TYPE)) {
                return ZoneReply.Refusal.NOT_UNDERSTOOD;
            }
            if (!(decoded instanceof Decoded.Ok<ZoneRequest>(ZoneRequest request))) {
                context.count(ZoneEvent.MALFORMED);
                throw new IOException("a malformed request: " + decoded.refusalCode());
            }
            if (request instanceof ZoneRequest.GetChunk get && !reading) {
                reading = readers.tryAcquire();
                if (!reading) {
                    saturated.accept(get.zone());
                    return busy();
                }
            }
            ZoneReply reply = handler.apply(request);
            if (reply instanceof ZoneReply.Chunk) {
                context.count(ZoneEvent.CHUNK_SERVED);
            }
            return reply;
        }

        private ZoneReply busy() {
            context.count(ZoneEvent.BUSY);
            return ZoneReply.Refusal.BUSY;
        }

        @Override
        public void close() {
            if (reading) {
                readers.release();
            }
        }
    }
}
