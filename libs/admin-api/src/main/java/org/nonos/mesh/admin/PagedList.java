package org.nonos.mesh.admin;

import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** A list that a node returns page by page; {@link AdminClient#list} reads all of it. */
public record PagedList<T>(Class<T> item, String path) {

    /** The largest page. */
    public static final int MAX_LIMIT = 200;

    /**
     * One page.
     *
     * @param cursor {@link Page#nextCursor} of the previous page; empty for the first
     */
    public Call<Page<T>> page(int limit, String cursor) {
        return Call.page(item, path).query("limit", limit).query("cursor", cursor, "");
    }

    /** All pages, at least one. Each is requested through {@code exchange} when it is needed. */
    public Iterator<Answer<Page<T>>> pages(Function<Call<Page<T>>, Answer<Page<T>>> exchange) {
        return new Iterator<>() {
            private @Nullable String cursor = "";

            @Override
            public boolean hasNext() {
                return cursor != null;
            }

            @Override
            public Answer<Page<T>> next() {
                if (cursor == null) {
                    throw new NoSuchElementException();
                }
                Answer<Page<T>> answer = exchange.apply(page(MAX_LIMIT, cursor));
                String next = answer.value().nextCursor();
                cursor = cursor.equals(next) ? null : next;
                return answer;
            }
        };
    }

    /** The items of all {@link #pages}. */
    public Stream<T> items(Function<Call<Page<T>>, Answer<Page<T>>> exchange) {
        return StreamSupport.stream(Spliterators.spliteratorUnknownSize(pages(exchange), Spliterator.ORDERED), false)
                .flatMap(page -> page.value().items().stream());
    }
}
