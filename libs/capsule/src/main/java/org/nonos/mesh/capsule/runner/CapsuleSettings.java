package org.nonos.mesh.capsule.runner;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.nonos.mesh.capsule.CapsuleKind;
import org.nonos.mesh.protocol.text.OldEncodings;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * What {@code capsule.json} says.
 *
 * @param run the module's path
 * @param folder what the module or the browser sees; empty: all
 */
public record CapsuleSettings(CapsuleKind kind, String run, String folder, List<String> asks, int memoryMib) {
    public static final String FILE = "capsule.json";
    static final String USUAL_MODULE = "main.wasm";
    private static final int MOST_MEMORY_MIB = 64;
    private static final int MAX_PROGRAM_MEMORY_MIB = 256;
    private static final List<String> FIELDS = List.of("format", "as", "run", "folder", "ask", "memoryMiB");

    /** Of a capsule without the file. */
    public static CapsuleSettings usual(CapsuleKind kind) {
        return new CapsuleSettings(
                kind,
                USUAL_MODULE,
                "",
                List.of(),
                kind == CapsuleKind.PROGRAM ? MAX_PROGRAM_MEMORY_MIB : MOST_MEMORY_MIB);
    }

    /** @throws IOException with a clause for people */
    public static CapsuleSettings read(byte[] file) throws IOException {
        Map<String, List<String>> fields =
                fields(OldEncodings.decode(file).asOptional().orElseThrow(() -> wrong("must be saved as UTF-8")));
        BinaryOperator<String> text =
                (name, otherwise) -> String.join(",", fields.getOrDefault(name, List.of(otherwise)));
        List<String> asks = fields.getOrDefault("ask", List.of());
        if (!text.apply("format", "1").equals("1")) {
            throw wrong("has a format that this node does not know; only format 1 is supported");
        }
        if (!Set.of("clock", "random").containsAll(asks)) {
            throw wrong("may ask for clock and random, not " + asks);
        }
        CapsuleKind kind = CapsuleKind.ofId(text.apply("as", "program").toLowerCase(Locale.ROOT))
                .orElseThrow(() -> wrong("needs program, web or site for \"as\""));
        int maxMemoryMib = usual(kind).memoryMib;
        String memory = text.apply("memoryMiB", String.valueOf(maxMemoryMib));
        if (!memory.matches("[1-9]\\d{0,2}") || Integer.parseInt(memory) > maxMemoryMib) {
            throw wrong("needs memoryMiB from 1 to " + maxMemoryMib);
        }
        return new CapsuleSettings(
                kind,
                path(text.apply("run", USUAL_MODULE)),
                path(text.apply("folder", "")),
                asks,
                Integer.parseInt(memory));
    }

    private static String path(String typed) {
        return typed.replaceAll("^\\.?/|/$|^\\.$", "");
    }

    /** Each field with its value, or the values of its list. */
    private static Map<String, List<String>> fields(String text) throws IOException {
        Map<String, List<String>> fields = new HashMap<>();
        try (JsonParser json = new JsonFactory().createParser(ObjectReadContext.empty(), text)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                throw wrong("must be an object {…}");
            }
            while (json.nextToken() == JsonToken.PROPERTY_NAME) {
                String name = json.getString();
                if (!FIELDS.contains(name) || fields.containsKey(name)) {
                    throw wrong(
                            "has the unknown or repeated field " + name + "; each of " + FIELDS + " may appear once");
                }
                fields.put(name, values(json, name));
            }
            if (json.nextToken() != null) {
                throw wrong("has extra text after its JSON object, in line "
                        + json.currentLocation().getLineNr());
            }
        } catch (JacksonException e) {
            throw wrong("is broken"
                    + (e.getLocation() == null
                            ? ""
                            : " in line " + e.getLocation().getLineNr()) + ": " + e.getOriginalMessage());
        }
        return fields;
    }

    private static List<String> values(JsonParser json, String name) throws IOException {
        if (json.nextToken() != JsonToken.START_ARRAY) {
            return List.of(value(json, name));
        }
        List<String> values = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            values.add(value(json, name));
        }
        return List.copyOf(values);
    }

    private static String value(JsonParser json, String name) throws IOException {
        JsonToken token = json.currentToken();
        if (token != JsonToken.VALUE_STRING && !token.isNumeric()) {
            throw wrong("needs a string or a number for \"" + name + "\", not " + json.getString()
                    + "; leave it out for its default");
        }
        return token == JsonToken.VALUE_NUMBER_FLOAT
                ? json.getString().replaceFirst("\\.0+$", "")
                : json.getString().strip();
    }

    private static IOException wrong(String what) {
        return new IOException(FILE + " " + what);
    }
}
