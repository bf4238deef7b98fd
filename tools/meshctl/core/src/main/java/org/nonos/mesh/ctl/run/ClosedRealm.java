package org.nonos.mesh.ctl.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.file.TextInput;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.realm.RealmKeys;
import org.nonos.mesh.protocol.text.TypedText;

/**
 * Holds what a node needs besides an invitation to join a closed mesh. {@code mesh invite --with-key} prints these lines after the
 * invitation, with the keys' fingerprints, so that a paste which is cut off is never stored.
 *
 * @param keys are the lines of a key file, and are secret
 */
public record ClosedRealm(String name, List<String> keys) {
    private static final String HEADING = "Keep the following lines secret.";
    /** Mail wraps a key's line, so this pattern is applied to the text without its spaces. */
    private static final Pattern KEY = Pattern.compile("realm-key:(\\p{XDigit}{64}|[A-Za-z0-9+/]{43}=)");

    public static ClosedRealm read(String name, Path keyFile) {
        return new ClosedRealm(
                name,
                TextInput.read(keyFile, RealmKeys.MAX_FILE_BYTES)
                        .lines()
                        .map(it -> it.split("#", 2)[0].strip())
                        .filter(it -> !it.isEmpty())
                        .toList());
    }

    /** Returns nothing if the text is a plain invitation. */
    public static Optional<ClosedRealm> find(String pasted) {
        List<String> names = values("realm", pasted);
        List<String> keys = KEY.matcher(pasted.replaceAll("[\\s\\h>]", ""))
                .results()
                .map(it -> it.group(1))
                .distinct()
                .toList();
        List<String> ids = values("realm-key-id", pasted);
        if (!pasted.contains(HEADING) && keys.isEmpty() && ids.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                names.stream()
                        .findFirst()
                        .filter(it -> it.length() <= Realm.MAX_NAME_CHARS)
                        .map(it -> new ClosedRealm(it, keys))
                        .filter(it -> !ids.isEmpty() && it.fingerprints().equals(ids))
                        .orElseThrow(
                                () -> new CtlFailure(
                                        ExitCode.FAILED,
                                        "the realm key after the invitation is cut off or mistyped; copy every line that mesh invite --with-key has printed, and give them in a file or on standard input")));
    }

    private static List<String> values(String field, String text) {
        return Pattern.compile("(?m)^[>\\h]*" + field + ":\\h*(\\S.*?)\\h*$")
                .matcher(text)
                .results()
                .map(it -> it.group(1))
                .distinct()
                .toList();
    }

    /**
     * Returns this mesh under the spelling of its name that has the invitation's tag, if there is one. A mail program may have changed a space
     * in the name, but an older realm may really have such a space.
     */
    public Optional<ClosedRealm> withTag(long tag) {
        return Stream.of(TypedText.name(name), name)
                .filter(it ->
                        !it.isBlank() && it.length() <= Realm.MAX_NAME_CHARS && NodeFacts.tagOf(new Realm(it)) == tag)
                .findFirst()
                .map(it -> new ClosedRealm(it, keys));
    }

    /** Returns none if the keys are malformed. */
    public List<String> fingerprints() {
        return RealmKeys.parse(keyFile())
                .asOptional()
                .map(RealmKeys::fingerprints)
                .orElse(List.of());
    }

    byte[] keyFile() {
        return (String.join("\n", keys) + "\n").getBytes(UTF_8);
    }

    public String secretText() {
        return Stream.of(
                        Stream.of("# " + HEADING, "realm: " + name),
                        fingerprints().stream().map("realm-key-id: "::concat),
                        keys.stream().map("realm-key: "::concat))
                .flatMap(it -> it)
                .collect(Collectors.joining("\n"));
    }

    @Override
    public String toString() {
        return "ClosedRealm[]";
    }
}
