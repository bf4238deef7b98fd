package org.nonos.mesh.gateway.event;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import java.util.TreeMap;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/** Describes one event of the node's own activity, before the journal gives that event an id. */
public record Activity(String type, long atMillis, Map<String, String> attributes) {

    byte[] row() {
        ByteWriter out = new ByteWriter().i64(atMillis).var(type.getBytes(UTF_8));
        attributes.forEach((key, value) -> out.var(key.getBytes(UTF_8)).var(value.getBytes(UTF_8)));
        return out.toArray();
    }

    /** Reads a row that {@link #row} has written. */
    static Activity ofRow(byte[] row) {
        ByteReader in = new ByteReader(row);
        long atMillis = in.i64();
        String type = text(in);
        Map<String, String> attributes = new TreeMap<>();
        while (in.remaining() > 0 && !in.failed()) {
            attributes.put(text(in), text(in));
        }
        return new Activity(type, atMillis, attributes);
    }

    /** A value can have control characters, which {@link ByteReader#text} refuses. */
    private static String text(ByteReader in) {
        return new String(in.var(0xffff), UTF_8);
    }
}
