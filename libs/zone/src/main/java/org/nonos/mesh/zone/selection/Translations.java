package org.nonos.mesh.zone.selection;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes a JSON file of texts for a user interface. No rule can tell the label "Passwort" from a weak password, so such a value
 * passes only in a folder of translations.
 */
final class Translations {
    private static final Pattern FOLDER = Pattern.compile("_?locales?|i18n|l10n|lang(uage)?s?|translations?|messages");

    /** This matches the next string, and the colon that makes it a key. Numbers and other values end the matches. */
    private static final Pattern STRING =
            Pattern.compile("\\G[\\s{}\\[\\],\\ufeff]*+\"((?:[^\"\\\\]++|\\\\.)*+)\"\\s*+(:?)");

    private static final Pattern END = Pattern.compile("[\\s{}\\[\\],]*+");
    private static final Pattern ESCAPED_LETTER = Pattern.compile("\\\\u\\p{XDigit}{4}");
    private static final Pattern SENSITIVE =
            Pattern.compile("(?i)pass|pw|secret|token|key|auth|seed|mnemonic|phrase|pin|credential");
    private static final Pattern NAMES_ITSELF =
            Pattern.compile("(?i)\\b(pass(word|phrase)|secret|token|key|credential)s?\\b");

    /** This finds a URL with a password, a list of recovery words, and a single word with digits such as hunter2. */
    private static final Pattern CREDENTIAL = Pattern.compile(
            "//[^/@:\\s]*+:[^/@\\s]++@|\\A([a-z]{3,8} ){11,23}[a-z]{3,8}\\z|\\A(?=\\D*+\\d)[!-~&&[^{}<>]]{7,}+\\z");

    private static final Pattern CODE = Pattern.compile("\\p{Alpha}*+\\d{2,}+\\p{Punct}?");
    private static final Pattern SENTENCE = Pattern.compile("(?s)[\\p{Lu}\\p{Lo}][\\p{L}\\p{M}-]*+([,:.]? .*)?");

    private Translations() {}

    /** The names of the two folders above the file are in lower case. */
    static boolean matches(String json, String parent, String grandparent) {
        boolean expected =
                FOLDER.matcher(parent).matches() || FOLDER.matcher(grandparent).matches();
        Matcher string = STRING.matcher(json);
        boolean sensitive = false;
        boolean hasSentence = false;
        int end = 0;
        while (string.find()) {
            end = string.end();
            String text = ESCAPED_LETTER.matcher(string.group(1)).replaceAll("É");
            if (!string.group(2).isEmpty()) {
                sensitive = SENSITIVE.matcher(text).find();
            } else if (isLabel(text, sensitive, expected)) {
                hasSentence |= text.contains(" ") || NAMES_ITSELF.matcher(text).find();
            } else {
                return false;
            }
        }
        return END.matcher(json.substring(end)).matches() && (expected || hasSentence || end == 0);
    }

    private static boolean isLabel(String text, boolean sensitive, boolean expected) {
        if (CredentialFiles.hasToken(text) || CREDENTIAL.matcher(text).find()) {
            return false;
        }
        return expected
                ? !sensitive || !CODE.matcher(text).matches()
                : SENTENCE.matcher(text).matches()
                        && (!sensitive || NAMES_ITSELF.matcher(text).find());
    }
}
