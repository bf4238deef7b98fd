package org.nonos.mesh.proof.groth16;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.nonos.mesh.protocol.text.SavedText;
import org.nonos.mesh.protocol.wire.Decoded;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;

/**
 * Reads a {@link JsonTree} (RFC 8259) from a file that anyone may have written: at most {@value #MAX_CHARS} characters,
 * nested at most {@value #MAX_DEPTH} deep, no name twice in a table.
 */
final class JsonReader {

    static final int MAX_CHARS = 64 * 1024;

    /** Of a file in UTF-16 with its mark. */
    static final int MAX_BYTES = 2 * MAX_CHARS + 2;

    private static final int MAX_DEPTH = 32;

    /** Numbers are kept as text and names are not remembered, so the length of the file bounds both. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_DEPTH + 1)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .build())
            .build();

    /** Jackson's own messages quote the file, which may be a secret that was given by mistake. */
    private static final String SYNTAX = "check the commas, brackets and straight double quotes there";

    private JsonReader() {}

    static Decoded<JsonTree> read(byte[] file) {
        return file.length > MAX_BYTES
                ? tooLong()
                : decode(file).then(text -> text.length() > MAX_CHARS ? tooLong() : parse(text));
    }

    static Decoded<String> decode(byte[] file) {
        Decoded<String> text = SavedText.decode(file);
        return text instanceof Decoded.Refused<String>(String code, String detail)
                ? Decoded.refused(code, "it " + detail)
                : text;
    }

    /** Reads a text whose length the caller has limited. */
    static Decoded<JsonTree> parse(String text) {
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), text.toCharArray())) {
            try {
                if (parser.nextToken() == null) {
                    return invalid(parser.currentLocation(), "a value is missing");
                }
                JsonTree tree = tree(parser);
                return parser.nextToken() == null
                        ? Decoded.ok(tree)
                        : invalid(parser.currentTokenLocation(), "something follows after its end");
            } catch (StreamConstraintsException _) {
                return invalid(parser.currentLocation(), "it is nested more than " + MAX_DEPTH + " deep");
            } catch (RepeatedName _) {
                return invalid(parser.currentTokenLocation(), "a field appears twice in one object");
            } catch (JacksonException e) {
                return invalid(Objects.requireNonNullElse(e.getLocation(), parser.currentLocation()), SYNTAX);
            }
        }
    }

    private static final class RepeatedName extends Exception {
        private static final long serialVersionUID = 1L;
    }

    private static JsonTree tree(JsonParser parser) throws RepeatedName {
        return switch (parser.currentToken()) {
            case START_OBJECT -> {
                Map<String, JsonTree> fields = new LinkedHashMap<>();
                for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                    if (fields.containsKey(name)) {
                        throw new RepeatedName();
                    }
                    parser.nextToken();
                    fields.put(name, tree(parser));
                }
                yield new JsonTree.Table(fields);
            }
            case START_ARRAY -> {
                List<JsonTree> items = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    items.add(tree(parser));
                }
                yield new JsonTree.Row(items);
            }
            case VALUE_STRING -> new JsonTree.Text(parser.getString());
            default -> new JsonTree.Bare(parser.getString());
        };
    }

    private static Decoded<JsonTree> invalid(TokenStreamLocation at, String why) {
        return Decoded.refused(
                "bad-json",
                "it is not valid JSON, line " + at.getLineNr() + ", character " + at.getColumnNr() + ": " + why);
    }

    private static Decoded<JsonTree> tooLong() {
        return Decoded.refused("too-long", "it has more than " + MAX_CHARS + " characters");
    }
}
