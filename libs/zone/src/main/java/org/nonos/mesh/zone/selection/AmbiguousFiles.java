package org.nonos.mesh.zone.selection;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Judges the files whose names are used for credentials and for public data alike. Such a file is public only if all of its content
 * is understood and looks harmless. A location is a path with slashes, of which the last three names count.
 */
public final class AmbiguousFiles {

    /** A larger file stays secret. */
    public static final int MAX_BYTES = 4 << 20;

    private static final Pattern KEY_STORE = Pattern.compile(".*\\.(p12|pfx|jks|keystore)");
    private static final Set<String> JSON_NAMES = Set.of("credentials.json", "logins.json", "wallet.json");
    private static final String NPM_SETTINGS = ".npmrc";

    /** This finds a credential's setting, even in a comment, unless its value is only a variable. It also finds a URL with a user. */
    private static final Pattern NPM_CREDENTIAL = Pattern.compile(
            "(?im)(_auth|token|pass(word|wd)?|secret|key|otp)[\"']?\\h*+=\\h*+(?![\"']?\\$\\{\\w++\\??}[\"']?\\h*+$)\\S|//[^/@\\s]++@");

    private AmbiguousFiles() {}

    /** Returns whether the file's content can outweigh its name. */
    public static boolean isAmbiguous(String location) {
        List<String> names = namesUpwards(location);
        String name = names.getFirst();
        return !CredentialFiles.holdsOnlySecrets(names.get(1))
                && (name.equals(NPM_SETTINGS)
                        || JSON_NAMES.contains(name)
                        || KEY_STORE.matcher(name).matches());
    }

    /** @param content is the whole file */
    public static boolean isPublic(String location, byte[] content) {
        if (!isAmbiguous(location) || content.length > MAX_BYTES) {
            return false;
        }
        List<String> names = namesUpwards(location);
        if (KEY_STORE.matcher(names.getFirst()).matches()) {
            return KeyStores.hasOnlyCertificates(content);
        }
        String text = new String(content, UTF_8);
        if (text.chars().anyMatch(it -> it == 0 || it == 0xfffd)) {
            return false;
        }
        return names.getFirst().equals(NPM_SETTINGS)
                ? !NPM_CREDENTIAL.matcher(text).find() && !CredentialFiles.hasToken(text)
                : Translations.matches(text, names.get(1), names.get(2));
    }

    private static List<String> namesUpwards(String location) {
        return List.of(("//" + location).toLowerCase(Locale.ROOT).split("/", -1))
                .reversed();
    }
}
