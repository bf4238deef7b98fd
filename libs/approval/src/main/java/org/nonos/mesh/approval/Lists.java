package org.nonos.mesh.approval;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/** Reads and writes lists that begin with a count of two bytes. */
final class Lists {

    private Lists() {}

    static <T> void write(ByteWriter out, List<T> list, Consumer<T> element) {
        out.u16(list.size());
        list.forEach(element);
    }

    static <T> List<T> read(ByteReader in, int max, Supplier<T> element) {
        int count = in.u16();
        if (count > max) {
            in.fail("list-too-long", "a list has " + count + " entries, but at most " + max + " are allowed");
        }
        List<T> list = new ArrayList<>();
        while (list.size() < count && !in.failed()) {
            list.add(element.get());
        }
        return List.copyOf(list);
    }

    static <T> List<T> plus(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }
}
