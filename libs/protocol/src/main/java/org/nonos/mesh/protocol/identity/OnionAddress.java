package org.nonos.mesh.protocol.identity;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Locale;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * A node id that people can pass on: {@code base32(key ‖ checksum ‖ version) + ".mesh"}, 56 characters before the dot.
 * The checksum is the first two bytes of {@code SHA3-256(".nonos mesh checksum" ‖ key ‖ version)}. Same construction as
 * Tor's rend-spec-v3 §6, with our own domain string; version is 1.
 */
public record OnionAddress(NodeId nodeId, String text) {

    public static final String SUFFIX = ".mesh";
    private static final String WWW = "www.";
    private static final int VERSION = 1;
    private static final int BODY_CHARS = 56;
    static final int MAX_TYPED_CHARS = 1_024;
    private static final byte[] CHECKSUM_DOMAIN = ".nonos mesh checksum".getBytes(StandardCharsets.US_ASCII);

    public static OnionAddress of(NodeId nodeId) {
        return new OnionAddress(nodeId, text(nodeId.toArray(), VERSION));
    }

    /**
     * From what people type and paste: with or without the suffix, in either case, in quotes, as the address of a page
     * there ({@code https://www.….mesh/}). Nodes never tell each other addresses in this form, but {@link NodeId}s.
     */
    public static Decoded<OnionAddress> parse(String text) {
        return key(text, VERSION).then(key -> Decoded.ok(of(NodeId.of(key))));
    }

    static String text(byte[] key, int version) {
        byte[] body = Arrays.copyOf(key, Bytes32.LENGTH + 3);
        byte[] checksum = checksum(key, version);
        body[32] = checksum[0];
        body[33] = checksum[1];
        body[34] = (byte) version;
        return Base32.encode(body) + SUFFIX;
    }

    static Decoded<byte[]> key(String typed, int version) {
        if (typed.length() > MAX_TYPED_CHARS) {
            return Decoded.refused("bad-onion-address", "more than " + MAX_TYPED_CHARS + " characters");
        }
        String host = host(TypedText.word(typed).toLowerCase(Locale.ROOT));
        String body = host.endsWith(SUFFIX) ? host.substring(0, host.length() - SUFFIX.length()) : host;
        if (body.length() != BODY_CHARS) {
            return Decoded.refused("bad-onion-address", "needs 56 characters before .mesh, but has " + body.length());
        }
        return Base32.decode(body).then(bytes -> check(bytes, version));
    }

    /** Without what browsers show around a host's name: scheme, port, path, and www, which every service answers to. */
    static String host(String url) {
        int scheme = url.indexOf("://");
        String rest = scheme < 0 ? url : url.substring(scheme + 3);
        int end = 0;
        while (end < rest.length() && "/?#:".indexOf(rest.charAt(end)) < 0) {
            end++;
        }
        String name = rest.substring(0, end);
        String host = name.startsWith(WWW) ? name.substring(WWW.length()) : name;
        return host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
    }

    private static Decoded<byte[]> check(byte[] bytes, int version) {
        byte[] key = Arrays.copyOf(bytes, Bytes32.LENGTH);
        if (bytes[34] != version) {
            return Decoded.refused(
                    "bad-onion-address",
                    "the address has version " + bytes[34] + ", but version " + version + " is expected");
        }
        byte[] checksum = checksum(key, version);
        if (checksum[0] != bytes[32] || checksum[1] != bytes[33]) {
            return Decoded.refused(
                    "bad-onion-address", "the checksum does not match, so the address is probably mistyped");
        }
        return Decoded.ok(key);
    }

    private static byte[] checksum(byte[] key, int version) {
        try {
            MessageDigest sha3 = MessageDigest.getInstance("SHA3-256");
            sha3.update(CHECKSUM_DOMAIN);
            sha3.update(key);
            sha3.update((byte) version);
            return sha3.digest();
        } catch (java.security.NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java has no SHA3-256", e);
        }
    }

    @Override
    public String toString() {
        return text;
    }
}
