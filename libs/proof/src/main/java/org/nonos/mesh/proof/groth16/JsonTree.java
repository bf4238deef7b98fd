package org.nonos.mesh.proof.groth16;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A text in JSON, taken apart. Numbers stay as they were written: to make one a double would round it. */
public sealed interface JsonTree {

    record Table(Map<String, JsonTree> fields) implements JsonTree {}

    record Row(List<JsonTree> items) implements JsonTree {}

    record Text(String value) implements JsonTree {}

    /** What stands without quotes: a number, true, false or null. */
    record Bare(String literal) implements JsonTree {}

    /** A table's field, if this is a table that has it. */
    default Optional<JsonTree> field(String name) {
        return this instanceof Table(var fields) ? Optional.ofNullable(fields.get(name)) : Optional.empty();
    }

    /** Follows a path of field names through nested tables. */
    default Optional<JsonTree> at(String... path) {
        Optional<JsonTree> found = Optional.of(this);
        for (String name : path) {
            found = found.flatMap(tree -> tree.field(name));
        }
        return found;
    }

    /** Returns a field's text or number as it was written, or an empty string if there is none. */
    default String text(String name) {
        return field(name).map(Decimals::literal).orElse("");
    }

    /** A row's items; none if this is no row. */
    default List<JsonTree> items() {
        return this instanceof Row(var items) ? items : List.of();
    }
}
