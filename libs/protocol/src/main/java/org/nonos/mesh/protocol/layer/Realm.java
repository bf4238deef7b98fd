package org.nonos.mesh.protocol.layer;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * A mesh among meshes: nodes of different realms ignore each other. On the wire a realm is the first eight bytes of
 * the hash of its name, as a number. The name {@code tag:HEX} stands for the realm with that tag, which is all that an
 * invitation tells.
 */
public record Realm(String name) {

    public static final int TAG_BYTES = 8;
    public static final int MAX_NAME_CHARS = 64;

    private static final String TAG_PREFIX = "tag:";
    private static final Pattern BY_TAG = Pattern.compile(TAG_PREFIX + "[0-9a-f]{16}");

    public Realm {
        if (name.isBlank() || name.length() > MAX_NAME_CHARS) {
            throw new IllegalArgumentException("mesh.realm must have 1 to 64 characters, but has " + name.length());
        }
    }

    /** The realm with that tag, whatever its name. */
    public static Realm ofTag(long tag) {
        return new Realm(TAG_PREFIX + HexFormat.of().toHexDigits(tag));
    }

    /**
     * Returns the value of {@code mesh.realm} that puts a new node into this realm. That is the tag if the name has characters which
     * {@link TypedText#name} replaces, as the realm of an older data folder may.
     */
    public String setting() {
        return TypedText.name(name).equals(name) ? name : TAG_PREFIX + tagHex();
    }

    public byte[] tag() {
        if (name.startsWith(TAG_PREFIX) && BY_TAG.matcher(name).matches()) {
            return HexFormat.of().parseHex(name, TAG_PREFIX.length(), name.length());
        }
        byte[] hash =
                Hashes.domain("realm", name.getBytes(StandardCharsets.UTF_8)).toArray();
        return Arrays.copyOf(hash, TAG_BYTES);
    }

    public boolean hasTag(byte[] tag) {
        return Arrays.equals(tag(), tag);
    }

    public String tagHex() {
        return HexFormat.of().formatHex(tag());
    }
}
