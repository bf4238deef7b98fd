package org.nonos.mesh.protocol.wire;

import java.util.Arrays;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.simulator.hash.FastHash;

/**
 * The {@link SharedValues} of simulated nodes. Each value has one place, by hash, and takes it from whatever was there: that is
 * then made once more, which costs memory and changes no result.
 */
public final class ValueTable implements SharedValues.Table {

    private static final int PLACES = 1 << 20;

    private record Entry(byte[] bytes, Function<byte[], ?> maker, Object value) {}

    private static final int PAGE_PLACES = 1 << 10;

    /** Allocated page by page, since each coroutine has a table and hardly uses it. */
    private final @Nullable Entry[] @Nullable [] pages = new Entry[PLACES / PAGE_PLACES][];

    private ValueTable() {}

    /** Runs it with a table of its own; other threads have none. */
    public static <T> T within(Supplier<T> run) {
        return ScopedValue.where(SharedValues.TABLE, new ValueTable()).call(run::get);
    }

    /** The cast holds: the same maker has made the value. */
    @Override
    @SuppressWarnings("unchecked")
    public <T> T of(byte[] bytes, Function<byte[], T> maker) {
        int place = (int) FastHash.ofBlock(maker.hashCode(), bytes, 0, bytes.length) & (PLACES - 1);
        @Nullable Entry[] page = pages[place / PAGE_PLACES];
        if (page == null) {
            page = new Entry[PAGE_PLACES];
            pages[place / PAGE_PLACES] = page;
        }
        Entry entry = page[place % PAGE_PLACES];
        if (entry == null || !entry.maker.equals(maker) || !Arrays.equals(entry.bytes, bytes)) {
            byte[] kept = bytes.clone();
            entry = new Entry(kept, maker, maker.apply(kept));
            page[place % PAGE_PLACES] = entry;
        }
        return (T) entry.value;
    }
}
