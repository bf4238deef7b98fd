package org.nonos.mesh.protocol.identity;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * The address of a service that hides where it is: built like an {@link OnionAddress}, but of the service's own Ed25519
 * key and with version 2, so that neither is ever taken for the other. A post-quantum address has one more label in front:
 * {@code pq-HASH.ADDRESS.mesh}.
 *
 * @param key the service's public key; nobody but the service and those who know the address ever see it
 * @param postQuantumKey is the hash of the ML-KEM key that the service must prove; without it, only Ed25519 vouches for the service
 */
public record ServiceAddress(Bytes32 key, Optional<Bytes32> postQuantumKey, String text) {

    private static final int VERSION = 2;
    private static final String PREFIX = "pq-";

    /** A label with a damaged hash or prefix matches too, so that it is refused instead of being taken for a subdomain. */
    private static final Pattern KEY_LABEL = Pattern.compile(
            "(?<![^.])(?:" + PREFIX + "(?:[^.]{24,})?|[^.]{0,3}[a-z2-7]{52})\\.(?=[^.]+\\.[^.]|[^.]{56}$)");

    private static final Pattern BOUND = Pattern.compile(PREFIX + "([^.]{52})\\.([^.]*(?:\\.mesh)?)");
    private static final Pattern LAST_LABELS = Pattern.compile("(?<![^.])[^.]*\\.mesh$");

    public static ServiceAddress of(Bytes32 key) {
        return new ServiceAddress(key, Optional.empty(), OnionAddress.text(key.toArray(), VERSION));
    }

    /** Returns the post-quantum address of the same service. */
    public ServiceAddress boundTo(Bytes32 keyHash) {
        return new ServiceAddress(
                key, Optional.of(keyHash), PREFIX + Base32.encode(keyHash.toArray()) + "." + of(key).text());
    }

    /** From what people type and paste, like {@link OnionAddress#parse}. */
    public static Decoded<ServiceAddress> parse(String text) {
        if (!hasKeyLabel(text)) {
            return parsePlain(text);
        }
        Matcher bound = BOUND.matcher(host(text));
        if (!bound.matches()) {
            return Decoded.refused(
                    "bad-onion-address",
                    "a post-quantum address begins with " + PREFIX
                            + " and 52 characters, directly before the service's address; copy it again");
        }
        return Base32.decode(bound.group(1))
                .then(hash -> parsePlain(bound.group(2)).then(plain -> Decoded.ok(plain.boundTo(Bytes32.of(hash)))));
    }

    /** Returns whether the text is meant to be a post-quantum address, even if it is damaged. */
    public static boolean hasKeyLabel(String text) {
        return text.length() <= OnionAddress.MAX_TYPED_CHARS
                && KEY_LABEL.matcher(host(text)).find();
    }

    /** Returns the advice for a visitor who got no answer. A service with another post-quantum key cannot be told from an absent one. */
    public static String adviceIfUnreachable(String address) {
        return hasKeyLabel(address)
                ? "check the part of its address that begins with " + PREFIX + ", or try again when its host is online"
                : "try again when its host is online";
    }

    private static String host(String typed) {
        return OnionAddress.host(TypedText.word(typed).toLowerCase(Locale.ROOT));
    }

    private static Decoded<ServiceAddress> parsePlain(String text) {
        return OnionAddress.key(text, VERSION).then(key -> Decoded.ok(of(Bytes32.of(key))));
    }

    /** Removes the labels before an address, as in {@code www.ADDRESS.mesh}, by which a service tells its sites apart. */
    public static String withoutSubdomains(String host) {
        Matcher key = KEY_LABEL.matcher(host);
        if (key.find()) {
            return host.substring(key.start());
        }
        Matcher last = LAST_LABELS.matcher(host);
        return last.find() ? last.group() : host;
    }

    @Override
    public String toString() {
        return text;
    }
}
