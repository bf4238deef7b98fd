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
    /** A label with a damaged hash matches too, so that it is refused instead of being taken for a subdomain. */
    private static final String LABEL = PREFIX + "([^.]{24,})\\.";

    private static final Pattern BOUND = Pattern.compile(LABEL + "(.*)");
    private static final Pattern LAST_LABELS = Pattern.compile("(?:^|\\.)((?:" + LABEL + ")?[^.]*\\.mesh)$");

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
        Matcher bound = BOUND.matcher(
                text.length() > OnionAddress.MAX_TYPED_CHARS
                        ? ""
                        : OnionAddress.host(TypedText.word(text).toLowerCase(Locale.ROOT)));
        if (!bound.matches()) {
            return parsePlain(text);
        }
        if (bound.group(1).length() != Base32.digits(Bytes32.LENGTH)) {
            return Decoded.refused("bad-onion-address", "needs 52 characters after " + PREFIX);
        }
        return Base32.decode(bound.group(1))
                .then(hash -> parsePlain(bound.group(2)).then(plain -> Decoded.ok(plain.boundTo(Bytes32.of(hash)))));
    }

    private static Decoded<ServiceAddress> parsePlain(String text) {
        return OnionAddress.key(text, VERSION).then(key -> Decoded.ok(of(Bytes32.of(key))));
    }

    /** Removes the labels before an address, as in {@code www.ADDRESS.mesh}, by which a service tells its sites apart. */
    public static String withoutSubdomains(String host) {
        Matcher last = LAST_LABELS.matcher(host);
        return last.find() ? last.group(1) : host;
    }

    @Override
    public String toString() {
        return text;
    }
}
