package org.nonos.mesh.apps.sharing.zone.store;

import java.util.function.BiConsumer;
import java.util.function.Function;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.zone.ZoneHead;

/** How a row is written and read. Tables authenticate their rows, so a reader sees only what its writer wrote. */
public record RowFormat<V>(BiConsumer<V, ByteWriter> writer, Function<ByteReader, V> reader) {
    public static final RowFormat<ZoneHead> HEAD =
            new RowFormat<>((head, out) -> out.bytes(head.encode()), RowFormat::readHead);

    /** The most that a field with a length, or a list, can have. */
    public static final int MAX_LENGTH = 65_535;

    public static ZoneHead readHead(ByteReader in) {
        return stored(ZoneHead.decodeStored(in.bytes(ZoneHead.BYTES)));
    }

    /** The value of a field that this node wrote. */
    public static <T> T stored(Decoded<T> field) {
        return field.asOptional().orElseThrow();
    }
}
