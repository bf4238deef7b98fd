package org.nonos.mesh.gateway.service.web;

import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.UnexpectedEndOfInputException;

/** Says where a JSON text is broken and what people mend there; of the text itself it shows one character. */
final class BrokenJson {

    private BrokenJson() {}

    static String sentence(String text, JacksonException failure) {
        TokenStreamLocation at = failure.getLocation();
        if (at == null) {
            return "The JSON of this request is nested too deeply, or has a number or name that is too long.";
        }
        int line = Math.max(1, at.getLineNr());
        int column = Math.max(1, at.getColumnNr());
        return "The JSON of this request is broken at line " + line + ", column " + column + ": "
                + remedy(text, offset(text, line, column), failure) + ".";
    }

    private static int offset(String text, int line, int column) {
        int start = 0;
        for (int i = 1; i < line; i++) {
            start = text.indexOf('\n', start) + 1;
        }
        return Math.min(text.length(), start + column - 1);
    }

    private static String remedy(String text, int at, JacksonException failure) {
        String said = String.valueOf(failure.getOriginalMessage());
        if (failure instanceof UnexpectedEndOfInputException) {
            return "it ends before every quote and bracket is closed";
        }
        if (said.startsWith("Duplicate")) {
            return "a field is given twice";
        }
        if (said.startsWith("Illegal unquoted")) {
            return "line breaks and tabs inside a string must be written \\n and \\t";
        }
        if (said.contains("escape")) {
            return "a backslash inside a string must be written \\\\";
        }
        char found = at < text.length() ? text.charAt(at) : ' ';
        String before = text.substring(0, at).stripTrailing();
        if ((found == '}' || found == ']') && before.endsWith(",")) {
            return "the comma before " + found + " must be removed";
        }
        if (said.contains("expecting comma")) {
            return "a comma is missing before " + found;
        }
        if (said.contains("expecting a colon")) {
            return "a colon is missing before " + found;
        }
        if (said.startsWith("Unexpected close marker")) {
            return found + " has no matching opening bracket";
        }
        return said.contains("property name")
                ? "the name of a field in double quotes is expected"
                : "a value is expected; strings must be in double quotes";
    }
}
