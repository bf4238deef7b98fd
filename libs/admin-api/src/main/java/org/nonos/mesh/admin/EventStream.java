package org.nonos.mesh.admin;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Server-sent events, read one at a time. The caller closes it; doing so from another thread ends a blocked read. */
public final class EventStream<T> implements AutoCloseable {

    private static final String DATA = "data:";

    private final URI node;
    private final InputStream body;
    private final BufferedReader lines;
    private final Class<T> type;

    EventStream(URI node, InputStream body, Class<T> type) {
        this.node = node;
        this.body = body;
        this.lines = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
        this.type = type;
    }

    /**
     * Blocks until the next event, which a node writes on one line.
     *
     * @return empty when the node has ended the stream
     * @throws AdminException if the connection breaks
     */
    public Optional<T> next() {
        try {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith(DATA)) {
                    return Optional.of(
                            RecordReader.read(JsonMapper.shared().readTree(line.substring(DATA.length())), type));
                }
            }
            return Optional.empty();
        } catch (JacksonException e) {
            throw new AdminException.Malformed(node, e);
        } catch (IOException e) {
            throw new AdminException.Unreachable(node, e);
        }
    }

    @Override
    public void close() throws IOException {
        body.close();
    }
}
