package org.nonos.mesh.proof.groth16;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.text.SavedText;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Reads a {@link JsonTree} (RFC 8259) from a file that anyone may have written: at most {@value #MAX_CHARS} characters,
 * nested at most {@value #MAX_DEPTH} deep, no name twice in a table. A file in a Windows code page is read too: what
 * counts in it is ASCII.
 */
final class JsonReader {

    static final int MAX_CHARS = 64 * 1024;

    /** Of a file in UTF-16 with its mark. */
    static final int MAX_BYTES = 2 * MAX_CHARS + 2;

    private static final int MAX_DEPTH = 32;
    private static final int ESCAPE_DIGITS = 4;
    private static final String ESCAPES = "\"\\/bfnrt";
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";
    private static final Pattern BARE =
            Pattern.compile("true|false|null|-?(0|[1-9][0-9]*+)(\\.[0-9]++)?([eE][-+]?[0-9]++)?");

    private static final String CURLY_QUOTES = "“”„‟‘’'`«»";
    private static final String STRAIGHT_QUOTES = "strings and names must be in straight double quotes";
    private static final String SPARE_COMMA = "nothing follows the last comma";

    private final String text;
    private final Matcher bare;
    private int at;
    private String failure = "";

    private JsonReader(String text) {
        this.text = text;
        this.bare = BARE.matcher(text);
    }

    static Decoded<JsonTree> read(byte[] file) {
        if (file.length > MAX_BYTES) {
            return tooLong();
        }
        return switch (SavedText.decode(file)) {
            case Decoded.Ok<String>(String text) -> read(text);
            case Decoded.Refused<String>(String code, String detail)
            when code.equals("not-utf-8") -> read(new String(file, StandardCharsets.ISO_8859_1));
            case Decoded.Refused<String>(String code, String detail) -> Decoded.refused(code, "it " + detail);
        };
    }

    private static Decoded<JsonTree> read(String text) {
        return text.length() > MAX_CHARS ? tooLong() : parse(text);
    }

    /** Reads a text whose length the caller has limited. */
    static Decoded<JsonTree> parse(String text) {
        JsonReader reader = new JsonReader(text);
        JsonTree tree = reader.tree(0);
        reader.skipBlanks();
        if (tree != null && reader.at < text.length()) {
            reader.fail("something follows after its end");
        }
        return tree == null || !reader.failure.isEmpty()
                ? Decoded.refused("bad-json", "it is not valid JSON, " + reader.place() + ": " + reader.failure)
                : Decoded.ok(tree);
    }

    private static Decoded<JsonTree> tooLong() {
        return Decoded.refused("too-long", "it has more than " + MAX_CHARS + " characters");
    }

    /** Where reading stopped, for a sentence. */
    private String place() {
        int line = 1;
        int lineStart = 0;
        for (int i = 0; i < at; i++) {
            if (text.charAt(i) == '\n') {
                line++;
                lineStart = i + 1;
            }
        }
        return "line " + line + ", character " + (at - lineStart + 1);
    }

    /** The first reason is kept. */
    private void fail(String why) {
        failure = failure.isEmpty() ? why : failure;
    }

    private @Nullable JsonTree noTree(String why) {
        fail(why);
        return null;
    }

    private @Nullable JsonTree tree(int depth) {
        skipBlanks();
        if (depth > MAX_DEPTH) {
            return noTree("nested more than " + MAX_DEPTH + " deep");
        }
        return switch (next()) {
            case '{' -> table(depth);
            case '[' -> row(depth);
            case '"' -> text();
            default -> bare();
        };
    }

    private @Nullable JsonTree table(int depth) {
        Map<String, JsonTree> fields = new LinkedHashMap<>();
        at++;
        if (takes('}')) {
            return new JsonTree.Table(fields);
        }
        do {
            skipBlanks();
            String name = quoted();
            if (name == null) {
                return null;
            }
            if (!takes(':')) {
                return noTree("a colon is missing after a field's name");
            }
            JsonTree value = tree(depth + 1);
            if (value == null) {
                return null;
            }
            if (fields.putIfAbsent(name, value) != null) {
                return noTree("a field appears twice in one object");
            }
        } while (takes(','));
        return takes('}') ? new JsonTree.Table(fields) : noTree("a comma or a closing brace is missing");
    }

    private @Nullable JsonTree row(int depth) {
        List<JsonTree> items = new ArrayList<>();
        at++;
        if (takes(']')) {
            return new JsonTree.Row(items);
        }
        do {
            JsonTree item = tree(depth + 1);
            if (item == null) {
                return null;
            }
            items.add(item);
        } while (takes(','));
        return takes(']') ? new JsonTree.Row(items) : noTree("a comma or a closing bracket is missing");
    }

    private @Nullable JsonTree text() {
        String value = quoted();
        return value == null ? null : new JsonTree.Text(value);
    }

    private @Nullable String quoted() {
        if (next() != '"') {
            fail(next() == '}' ? SPARE_COMMA : STRAIGHT_QUOTES);
            return null;
        }
        int from = ++at;
        skipPlain();
        if (next() == '"') {
            return text.substring(from, at++);
        }
        StringBuilder value = new StringBuilder().append(text, from, at);
        while (takesEscape(value)) {
            int plain = at;
            skipPlain();
            value.append(text, plain, at);
        }
        if (takesHere('"')) {
            return value.toString();
        }
        fail(
                next() == '\\'
                        ? "a backslash starts an invalid escape sequence"
                        : "a string has no closing quote on its line");
        return null;
    }

    private void skipPlain() {
        while (next() >= ' ' && next() != '"' && next() != '\\') {
            at++;
        }
    }

    private boolean takesEscape(StringBuilder value) {
        if (next() != '\\') {
            return false;
        }
        char kind = at + 1 < text.length() ? text.charAt(at + 1) : 0;
        int named = ESCAPES.indexOf(kind);
        if (named >= 0) {
            value.append(ESCAPED.charAt(named));
            at += 2;
            return true;
        }
        int end = at + 2 + ESCAPE_DIGITS;
        if (kind != 'u'
                || end > text.length()
                || !text.substring(at + 2, end).chars().allMatch(HexFormat::isHexDigit)) {
            return false;
        }
        value.append((char) HexFormat.fromHexDigits(text, at + 2, end));
        at = end;
        return true;
    }

    private @Nullable JsonTree bare() {
        if (next() == ']') {
            return noTree(SPARE_COMMA);
        }
        if (!bare.region(at, text.length()).lookingAt()) {
            return noTree(CURLY_QUOTES.indexOf(next()) >= 0 ? STRAIGHT_QUOTES : "a value is missing");
        }
        at = bare.end();
        return new JsonTree.Bare(bare.group());
    }

    /** Goes past blanks and this character, if it comes next. */
    private boolean takes(char wanted) {
        skipBlanks();
        return takesHere(wanted);
    }

    private boolean takesHere(char wanted) {
        boolean found = next() == wanted;
        at += found ? 1 : 0;
        return found;
    }

    private void skipBlanks() {
        while (next() == ' ' || next() == '\n' || next() == '\r' || next() == '\t') {
            at++;
        }
    }

    /** The next character; zero, which no text here may hold, at the end. */
    private char next() {
        return at < text.length() ? text.charAt(at) : 0;
    }
}
