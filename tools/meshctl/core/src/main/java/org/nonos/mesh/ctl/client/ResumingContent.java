package org.nonos.mesh.ctl.client;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Set;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.Content;

/**
 * Reads the bytes that the gateway streams from the state layer. If that layer restarts, the gateway can only break the connection, so this
 * stream waits for the layer and asks for the rest. That is safe because an id always stands for the same bytes.
 */
final class ResumingContent extends InputStream {

    /** This timeout is shorter than {@link Download#PATIENCE}, so that the error names the layer. */
    private static final Duration LAYER_TIMEOUT = Duration.ofSeconds(45);

    private static final Set<String> PATHS = Set.of("capsules/{id}/content", "ceremony/{id}/key");

    private final NodeClient client;
    private final Call<Content> call;
    private final long length;
    private volatile InputStream in;
    private volatile boolean closed;
    private long position;
    private long resumedAt = -1;

    private ResumingContent(NodeClient client, Call<Content> call, Content first) {
        this.client = client;
        this.call = call;
        this.length = first.length();
        this.in = first.stream();
    }

    /** Sends the call. Answers that do not come from the state layer are returned as they are. */
    static Content open(NodeClient client, Call<Content> call) {
        if (!PATHS.contains(call.route().path())) {
            return client.send(call);
        }
        Content first = awaitLayer(client, call);
        return new Content(new ResumingContent(client, call, first), first.length(), first.disposition());
    }

    private static Content awaitLayer(NodeClient client, Call<Content> call) {
        return Polling.retry(LAYER_TIMEOUT, LayerUnavailable.class::isInstance, () -> client.send(call));
    }

    @Override
    public int read(byte[] buffer, int offset, int wanted) throws IOException {
        while (true) {
            try {
                int count = in.read(buffer, offset, wanted);
                position += Math.max(0, count);
                return count;
            } catch (IOException broken) {
                if (closed || position >= length || position == resumedAt) {
                    throw broken;
                }
                resume();
            }
        }
    }

    private void resume() throws IOException {
        resumedAt = position;
        in.close();
        // A call with a query may have a range of its own, so it is repeated as it is.
        Call<Content> again =
                call.target().contains("?") ? call : call.header("Range", "bytes=" + position + "-" + (length - 1));
        Content rest;
        try {
            rest = awaitLayer(client, again);
        } catch (CtlFailure failure) {
            if (failure.exitCode() == ExitCode.UNREACHABLE) {
                throw new IOException(failure);
            }
            throw failure;
        }
        in = rest.stream();
        if (rest.length() == length) {
            in.skipNBytes(position);
        } else if (again.equals(call) || rest.length() != length - position) {
            throw new IOException("the length of the content has changed");
        }
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public void close() throws IOException {
        closed = true;
        in.close();
    }
}
