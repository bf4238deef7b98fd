package org.nonos.mesh.gateway.service.web;

import java.util.List;
import java.util.function.Function;
import org.nonos.mesh.admin.Page;
import org.nonos.mesh.gateway.service.call.Params;

/** Cuts lists into pages. */
public final class Paging {

    private Paging() {}

    /** The only page. */
    public static <T> Page<T> of(List<T> all) {
        return new Page<>(all, null, all.size());
    }

    /**
     * The page after that key.
     *
     * @param sorted all that there is, in the order of the keys, which serve as cursors
     * @param after the key of the last item of the page before; empty for the first page
     */
    public static <T> Page<T> of(List<T> sorted, Function<T, String> key, int limit, String after) {
        List<T> rest = sorted.stream()
                .filter(item -> key.apply(item).compareTo(after) > 0)
                .toList();
        return first(rest, key, Params.limit(limit), sorted.size());
    }

    /**
     * The first of these.
     *
     * @param rest what comes after the page before: at least one item more than the limit, if there are so many
     */
    public static <T> Page<T> first(List<T> rest, Function<T, String> key, int limit, int total) {
        List<T> page = rest.stream().limit(limit).toList();
        return new Page<>(page, rest.size() > limit ? key.apply(page.getLast()) : null, total);
    }
}
