package org.nonos.mesh.admin;

import tools.jackson.databind.JsonNode;

/**
 * A typed answer beside the JSON that it was read from.
 *
 * @param json includes fields that this library does not know; an empty object for answers that are not JSON
 */
public record Answer<T>(T value, JsonNode json) {

    /** Reads JSON as a record of this API. */
    public static <T extends Record> Answer<T> read(JsonNode json, Class<T> type) {
        return new Answer<>(RecordReader.read(json, type), json);
    }
}
