package org.nonos.mesh.admin;

import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * A list that a node returns page by page; {@link AdminClient#list} reads all of it.
 *
 * @param filters are sent as query parameters with each page
 */
public record PagedList<T>(Class<T> item, String path, Map<String, String> filters) {

    /** The largest page. */
    public static final int MAX_LIMIT = 200;

    public PagedList {
        filters = Collections.unmodifiableMap(new TreeMap<>(filters));
    }

    /** Creates the list without filters. */
    public PagedList(Class<T> item, String path) {
        this(item, path, Map.of());
    }

    /** Returns this list with one more query parameter, such as {@code where("order", "newest")}. */
    public PagedList<T> where(String parameter, String value) {
        Map<String, String> more = new TreeMap<>(filters);
        more.put(parameter, value);
        return new PagedList<>(item, path, more);
    }

    /**
     * One page.
     *
     * @param cursor {@link Page#nextCursor} of the previous page; empty for the first
     */
    public Call<Page<T>> page(int limit, String cursor) {
        Call<Page<T>> call = Call.page(item, path).query("limit", limit).query("cursor", cursor, "");
        for (Map.Entry<String, String> filter : filters.entrySet()) {
            call = call.query(filter.getKey(), filter.getValue());
        }
        return call;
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
