package org.nonos.mesh.protocol.secret;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.CRC32;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.wire.Hashes;

class SecretScannerTest {

    private static final byte[] KEY = Arrays.copyOf(HexFormat.of().parseHex("4e4d494b0100010000000304"), 88);
    private static final String OLD_TOKEN = Hashes.sha256(new byte[1]).hex();
    private static final KnownSecrets KNOWN = new KnownSecrets(
            List.of(
                    new KnownSecrets.SecretFile("own token", bytes(OLD_TOKEN + "\n")),
                    new KnownSecrets.SecretFile("own passphrase", "Sonnenblüte\r\n".getBytes(StandardCharsets.UTF_16)),
                    new KnownSecrets.SecretFile("missing", new byte[0])),
            1);
    private static final Map<String, byte[]> SECRETS = Map.of(
            "a node's identity key", KEY,
            "a node's token or passphrase", bytes(SecretText.generate(new SecureRandom())),
            "the key of an obfs4 bridge", bytes("{\"drbg-seed\":\"" + "ab".repeat(24) + "\"}"),
            "own token", bytes(OLD_TOKEN));

    @Test
    @Tag("slow")
    void aSecretIsFoundAtAnyOffsetHoweverTheBytesArrive() {
        byte[] noise = noise(45_000);
        SECRETS.forEach((kind, secret) -> {
            assertThat(scan(secret)).isEqualTo(kind);
            // Steps shorter than the hash's window, so that every boundary is straddled.
            for (int at = noise.length - secret.length; at >= 0; at -= 13) {
                byte[] content = noise.clone();
                System.arraycopy(secret, 0, content, at, secret.length);
                assertThat(scan("", content, 1 + at)).as("at %d", at).isEqualTo(kind);
            }
        });
    }

    @Test
    void aKnownSecretOfAnyLengthIsFoundAtEveryAlignment() {
        for (int length = 16; length <= 64; length++) {
            String secret = OLD_TOKEN.substring(0, length);
            KnownSecrets known = new KnownSecrets(List.of(new KnownSecrets.SecretFile("own", bytes(secret))), length);
            for (int at = 0; at < 70; at++) {
                byte[] content = bytes("x".repeat(at) + secret);
                assertThat(known.search(content, 0, at + 1, content.length))
                        .contains(new KnownSecrets.Match("own", at));
            }
        }
    }

    @Test
    void archivesAreSearchedAndTheEntryIsNamed() throws IOException {
        for (Map.Entry<String, byte[]> secret : SECRETS.entrySet()) {
            for (int method : List.of(ZipEntry.STORED, ZipEntry.DEFLATED)) {
                byte[] zip = zip("a/cat.jpg", secret.getValue(), method);
                assertThat(scan("", zip, 1)).isEqualTo(secret.getKey() + " (in a/cat.jpg)");
                assertThat(scan(gzip(zip("inner.zip", zip, method)))).startsWith(secret.getKey());
            }
        }
    }

    @Test
    void aShortPassphraseCountsOnlyAsAWholeFile() throws IOException {
        assertThat(scan(bytes("Sonnenblüte\n"))).isEqualTo("own passphrase");
        assertThat(scan(zip("p", bytes("Sonnenblüte"), ZipEntry.STORED))).isEqualTo("own passphrase (in p)");
        assertThat(scan(gzip(bytes("Sonnenblüte")))).isEqualTo("own passphrase");
        assertThat(scan(bytes("eine Sonnenblüte im Garten"))).isEmpty();
    }

    @Test
    void anUnknownTokenWithoutThePrefixIsToldFromAHashByItsName() {
        byte[] digits = bytes("12".repeat(32) + "\n");
        assertThat(scan("old/read-token", digits, 100)).isEqualTo("a node's token or passphrase");
        assertThat(scan("image.sha256", digits, 100)).isEmpty();
    }

    @Test
    void whatOnlyResemblesASecretPasses() {
        for (String text : List.of(
                "",
                "\n",
                "NMIK is the magic. ".repeat(9),
                "NMZR1 or NMZW1 begins a key. ".repeat(9),
                SecretText.PREFIX,
                OLD_TOKEN.substring(0, 63) + "0")) {
            assertThat(scan(bytes(text))).as(text).isEmpty();
        }
    }

    @Test
    @Tag("slow")
    void damagedHeadersNeitherThrowNorHideWhatFollows() {
        for (int seed = 0; seed < 1_000; seed++) {
            Random random = new Random(seed);
            ByteArrayOutputStream content = new ByteArrayOutputStream();
            for (int i = random.nextInt(200); i >= 0; i--) {
                content.writeBytes(EntryHeader.MAGICS.get(random.nextInt(3)).getBytes(ISO_8859_1));
                random.ints(random.nextInt(300), 0, 7).forEach(it -> content.write("\0\0\b\0367\377a".charAt(it)));
            }
            assertThat(scan(content.toByteArray())).as("seed %d", seed).isEmpty();
            content.writeBytes(KEY);
            assertThat(scan(content.toByteArray())).as("seed %d", seed).contains("identity key");
        }
    }

    @Test
    void nestedCompressionIsInflatedWithinABudget() throws IOException {
        byte[] once = gzip(ByteBuffer.allocate(8_000_000).put(7_999_000, KEY).array());
        assertThat(scan(once)).contains("identity key");
        assertThat(scan(gzip(once))).isEmpty();
    }

    private static String scan(byte[] content) {
        return scan("", content, 8_192);
    }

    private static String scan(String name, byte[] content, int pieceBytes) {
        SecretScanner scanner = new SecretScanner(KNOWN, name);
        for (int at = 0; at < content.length; at += pieceBytes) {
            scanner.update(content, at, Math.min(pieceBytes, content.length - at));
        }
        return scanner.finish().map(FoundSecret::describe).orElse("");
    }

    private static byte[] zip(String name, byte[] content, int method) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(out)) {
            zip.putNextEntry(new ZipEntry("before"));
            zip.write(noise(70_000));
            CRC32 crc = new CRC32();
            crc.update(content);
            ZipEntry entry = new ZipEntry(name);
            entry.setMethod(method);
            entry.setSize(content.length);
            entry.setCrc(crc.getValue());
            zip.putNextEntry(entry);
            zip.write(content);
        }
        return out.toByteArray();
    }

    private static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(out)) {
            gzip.write(content);
        }
        return out.toByteArray();
    }

    private static byte[] noise(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
