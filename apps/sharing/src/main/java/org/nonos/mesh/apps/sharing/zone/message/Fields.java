package org.nonos.mesh.apps.sharing.zone.message;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;

/** Fields that messages and stored rows share. */
public final class Fields {
    private Fields() {}

    /** A count of 16 bits, then the items. */
    public static <T> void writeList(ByteWriter out, Collection<T> items, Consumer<T> item) {
        out.u16(items.size());
        items.forEach(item);
    }

    /** Fails the reader if there are more than {@code max}. */
    public static <T> List<T> readList(ByteReader in, int max, Supplier<T> item) {
        int count = in.u16();
        if (count > max) {
            in.fail("too-many", count + " items, at most " + max);
        }
        List<T> items = new ArrayList<>();
        while (items.size() < count && !in.failed()) {
            items.add(item.get());
        }
        return List.copyOf(items);
    }

    /** A list of records, each with its length; one that is refused fails the reader. */
    public static <T> List<T> readRecords(ByteReader in, int max, int maxBytes, Function<byte[], Decoded<T>> decoder) {
        return readList(in, max, () -> {
                    Decoded<T> decoded = decoder.apply(in.var(maxBytes));
                    if (decoded instanceof Decoded.Refused<T>(String code, String detail)) {
                        in.fail(code, detail);
                    }
                    return decoded.asOptional();
                })
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /** For {@link #readRecords}. */
    public static <T> void writeRecords(ByteWriter out, List<T> records, Function<T, byte[]> encoder) {
        writeList(out, records, it -> out.var(encoder.apply(it)));
    }

    public static List<Holder> readHolders(ByteReader in) {
        return readRecords(in, HolderRecords.MAX_PER_ZONE, Holder.BYTES, Holder::decode);
    }

    static int readCount(ByteReader in, int max) {
        long count = in.u32();
        if (count > max) {
            in.fail("number-too-large", count + ", at most " + max);
        }
        return (int) Math.min(count, max);
    }
}
