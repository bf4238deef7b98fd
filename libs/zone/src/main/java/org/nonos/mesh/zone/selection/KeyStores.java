package org.nonos.mesh.zone.selection;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** Tells a store of certificates from one with keys, without its password. The JDK's readers would spend as long as the file asks. */
final class KeyStores {
    private static final int JKS = 0xfeedfeed;
    private static final int JCEKS = 0xcececece;
    private static final int JKS_VERSION = 2;
    private static final int TRUSTED_CERTIFICATE = 2;
    private static final int DIGEST_BYTES = 20;

    private static final int SEQUENCE = 0x30;
    private static final int LONG_LENGTH = 0x80;
    private static final String PKCS12_VERSION = bytes("020103");

    /** These are the object identifiers of keyBag, pkcs8ShroudedKeyBag and secretBag (RFC 7292, section 4.2). */
    private static final List<String> KEY_BAGS = Stream.of("01", "02", "05")
            .map(kind -> bytes("060b2a864886f70d010c0a01" + kind))
            .toList();

    private KeyStores() {}

    static boolean hasOnlyCertificates(byte[] content) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(content))) {
            return content.length > 0 && content[0] == SEQUENCE ? isPublicPkcs12(in) : isPublicJks(in);
        } catch (IOException malformed) {
            return false;
        }
    }

    private static boolean isPublicJks(DataInputStream in) throws IOException {
        int magic = in.readInt();
        if ((magic != JKS && magic != JCEKS) || in.readInt() != JKS_VERSION) {
            return false;
        }
        for (int left = in.readInt(); left > 0; left--) {
            if (in.readInt() != TRUSTED_CERTIFICATE) {
                return false;
            }
            // An entry has an alias and a date, the certificate's type, and the certificate.
            in.skipNBytes((long) in.readUnsignedShort() + Long.BYTES);
            in.skipNBytes(in.readUnsignedShort());
            in.skipNBytes(Integer.toUnsignedLong(in.readInt()));
        }
        return in.available() == DIGEST_BYTES;
    }

    /**
     * OpenSSL and keytool encrypt each key by itself, and leave the type of its bag readable. Only definite lengths are accepted,
     * because a streamed encoding may cut that type in two.
     */
    private static boolean isPublicPkcs12(DataInputStream in) throws IOException {
        in.skipNBytes(1);
        int first = in.readUnsignedByte();
        long length = first < LONG_LENGTH ? first : 0;
        for (int i = LONG_LENGTH; i < first; i++) {
            length = (length << Byte.SIZE) | in.readUnsignedByte();
        }
        String body = new String(in.readAllBytes(), ISO_8859_1);
        return body.length() == length
                && body.startsWith(PKCS12_VERSION)
                && KEY_BAGS.stream().noneMatch(body::contains);
    }

    private static String bytes(String hex) {
        return new String(HexFormat.of().parseHex(hex), ISO_8859_1);
    }
}
