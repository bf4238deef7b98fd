package org.nonos.mesh.admin.zone;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A file or folder of a read. There may be a million, so they are streamed.
 *
 * @param path chosen by a stranger
 * @param mode POSIX permissions, as in the archive
 * @param modifiedSeconds since 1970; 0 if it has no time
 * @param contentTag equal in two versions of a zone only if this file's content is; empty if unknown
 */
public record EntryJson(String path, boolean folder, long bytes, int mode, long modifiedSeconds, String contentTag) {

    /** Writes it as one object. */
    public void write(JsonGenerator json) {
        json.writeStartObject()
                .writeStringProperty("path", path)
                .writeBooleanProperty("folder", folder)
                .writeNumberProperty("bytes", bytes)
                .writeNumberProperty("mode", mode)
                .writeNumberProperty("modifiedSeconds", modifiedSeconds)
                .writeStringProperty("contentTag", contentTag)
                .writeEndObject();
    }

    /** Reads the answer to {@link ReadApi#entries}, up to a limit. */
    public static List<EntryJson> readAll(InputStream answer, int maxEntries) {
        List<EntryJson> entries = new ArrayList<>();
        try (JsonParser json = JsonMapper.shared().createParser(answer)) {
            json.nextToken();
            while (json.nextToken() == JsonToken.START_OBJECT && entries.size() < maxEntries) {
                JsonNode entry = json.readValueAsTree();
                entries.add(new EntryJson(
                        entry.path("path").asString(""),
                        entry.path("folder").asBoolean(false),
                        entry.path("bytes").asLong(0),
                        entry.path("mode").asInt(0),
                        entry.path("modifiedSeconds").asLong(0),
                        entry.path("contentTag").asString("")));
            }
        }
        return entries;
    }

    @Override
    public String toString() {
        return "EntryJson[" + bytes + " bytes]";
    }
}
