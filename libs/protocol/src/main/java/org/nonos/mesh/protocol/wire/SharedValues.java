package org.nonos.mesh.protocol.wire;

import java.util.function.Function;

/**
 * Where immutable values are made that every node of a mesh holds alike. In a node this only calls the maker. A simulator of a
 * thousand nodes puts a table here, by a class of its own in this package, so that they hold one object between them.
 */
public final class SharedValues {

    /** Bound around simulated nodes only. */
    static final ScopedValue<Table> TABLE = ScopedValue.newInstance();

    interface Table {
        <T> T of(byte[] bytes, Function<byte[], T> maker);
    }

    private SharedValues() {}

    /** @param maker depends on the bytes alone; nobody changes what it makes */
    public static <T> T of(byte[] bytes, Function<byte[], T> maker) {
        return TABLE.isBound() ? TABLE.get().of(bytes, maker) : maker.apply(bytes);
    }
}
