package org.nonos.mesh.approval;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/** Gives each kind of file a text form that survives mail, chat and Windows line ends. A checksum tells damage from a forgery. */
public enum Armor {
    PRIVATE_KEY("APPROVAL PRIVATE KEY", "a private key"),
    PUBLIC_KEY("APPROVAL PUBLIC KEY", "a public key (.pub)"),
    POLICY("APPROVAL POLICY", "a policy"),
    REQUEST("APPROVAL REQUEST", "a request"),
    APPROVAL("APPROVAL", "an approval of a release"),
    PROPOSAL("POLICY PROPOSAL", "a proposed policy that mesh approval rotate has yet to complete"),
    CONSENT("POLICY CONSENT", "a member's consent to a proposed policy");

    private static final int FORMAT = 1;
    private static final int CHECKSUM_BYTES = 4;
    private static final int LINE_CHARS = 64;

    private final String begin;
    private final String end;
    private final String description;

    Armor(String title, String description) {
        this.begin = "-----BEGIN MESH " + title + "-----";
        this.end = "-----END MESH " + title + "-----";
        this.description = description;
    }

    /** Returns the kind of file that the text contains. */
    public static Optional<Armor> of(String text) {
        return Stream.of(values()).filter(it -> text.contains(it.begin)).findFirst();
    }

    /** Returns the text of a file with this body. */
    public String wrap(byte[] body) {
        byte[] all =
                new ByteWriter().u8(FORMAT).bytes(body).bytes(checksum(body)).toArray();
        return begin + "\n"
                + Base64.getMimeEncoder(LINE_CHARS, "\n".getBytes(US_ASCII)).encodeToString(all) + "\n" + end + "\n";
    }

    /** Returns the body. Text around the two marker lines is ignored, and so are spaces and the quotation marks of mail. */
    public Decoded<byte[]> unwrap(String text) {
        int from = text.indexOf(begin);
        if (from < 0) {
            return Decoded.refused(
                    "other-kind",
                    of(text).map(it -> "it is " + it.description + ", but " + description + " is needed")
                            .orElse("it is not " + description));
        }
        int to = text.indexOf(end, from + begin.length());
        if (to >= 0 && text.indexOf(begin, to) >= 0) {
            return Decoded.refused("several-files", "it contains several files; give each one separately");
        }
        byte[] all = to < 0 ? new byte[0] : base64(text.substring(from + begin.length(), to));
        ByteReader in = new ByteReader(all);
        int format = in.u8();
        byte[] body = in.bytes(in.remaining() - CHECKSUM_BYTES);
        if (!Arrays.equals(in.bytes(CHECKSUM_BYTES), checksum(body))) {
            return Decoded.refused("damaged", "it is damaged or cut off; copy it again");
        }
        return format == FORMAT
                ? Decoded.ok(body)
                : Decoded.refused("unknown-version", "a later release of mesh has written it; upgrade");
    }

    private static byte[] base64(String text) {
        try {
            return Base64.getMimeDecoder().decode(text);
        } catch (IllegalArgumentException _) {
            return new byte[0];
        }
    }

    private static byte[] checksum(byte[] body) {
        return Arrays.copyOf(Hashes.domain("approval-file", body).toArray(), CHECKSUM_BYTES);
    }
}
