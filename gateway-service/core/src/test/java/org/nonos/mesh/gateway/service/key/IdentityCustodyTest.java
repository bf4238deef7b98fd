package org.nonos.mesh.gateway.service.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.gateway.identity.SealedSeed;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.kit.store.DataFormat;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

class IdentityCustodyTest {

    private static final Charset WINDOWS_1251 = Charset.forName("windows-1251");
    private static final Charset WINDOWS_1252 = Charset.forName("windows-1252");
    private static final String CYRILLIC = "секретный пароль";
    private static final String CYRILLIC_OF_SAME_LENGTH = "длиннющий секрет";

    @TempDir
    Path temp;

    private final SecureRandom random = new SecureRandom();

    private NodeId open(Path passphrase) {
        try (IdentityCustody custody = IdentityCustody.open(temp.resolve("gateway"), passphrase, random, List.of())) {
            return custody.key().nodeId();
        }
    }

    private Path passphrase(String text) throws Exception {
        return Files.writeString(temp.resolve("pass"), text);
    }

    @Test
    void theNodeIsTheSameAtEveryStartAndTheSeedIsNotOnTheDisk() throws Exception {
        NodeId first = open(null);
        assertThat(open(null)).isEqualTo(first);
        Path key = temp.resolve("gateway/identity.key");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(key)))
                .isEqualTo("rw-------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(temp.resolve("gateway"))))
                .isEqualTo("rwx------");
        assertThat(Files.size(key)).isEqualTo(4 + 1 + 4 + 2 + 1 + 16 + 12 + Bytes32.LENGTH + 16);
    }

    @ParameterizedTest
    @CsvSource({"drawn, 32", "named, 65536", "laid beside the key, 65536"})
    void onlyAPassphraseThatTheNodeHasDrawnGoesUnstretched(String passphrase, int memoryKib) throws Exception {
        if (passphrase.startsWith("laid")) {
            DataFolder.open(temp.resolve("gateway")).close();
            DataFolder.createPrivateFile(temp.resolve("gateway/passphrase"), new byte[] {'w', 'e', 'a', 'k'});
        }
        open(passphrase.equals("named") ? passphrase("weak") : null);
        assertThat(SealedSeed.decode(Files.readAllBytes(temp.resolve("gateway/identity.key")))
                        .asOptional())
                .map(SealedSeed::memoryKib)
                .hasValue(memoryKib);
    }

    @Test
    @Tag("slow")
    void aWrongPassphraseIsOneSentence() throws Exception {
        NodeId first = open(passphrase("right horse\n"));
        assertThat(open(passphrase("right horse"))).isEqualTo(first);
        Path wrong = passphrase("wrong horse");
        assertThatExceptionOfType(OperatorError.class)
                .isThrownBy(() -> open(wrong))
                .withMessageContaining("passphrase does not open")
                .withMessageContaining("mesh.gateway.passphrase-file");
        assertThatExceptionOfType(OperatorError.class)
                .isThrownBy(() -> open(null))
                .withMessageContaining("needs its passphrase");
        // The lock was given back each time.
        assertThat(open(passphrase("right horse"))).isEqualTo(first);
    }

    @Test
    @Tag("slow")
    void aPassphraseThatIsNamedLaterReplacesTheGeneratedOne() throws Exception {
        NodeId node = open(null);
        Path own = temp.resolve("gateway/passphrase");
        byte[] generated = Files.readAllBytes(own);

        assertThat(open(passphrase("right horse"))).isEqualTo(node);

        assertThat(own).doesNotExist();
        assertThat(SealedSeed.decode(Files.readAllBytes(temp.resolve("gateway/identity.key")))
                        .asOptional())
                .map(SealedSeed::memoryKib)
                .hasValue(65_536);
        // What a crash before the deletion leaves.
        DataFolder.createPrivateFile(own, generated);
        assertRefused(passphrase("wrong horse"), "does not open");
        assertThat(open(passphrase("right horse"))).isEqualTo(node);
    }

    @Test
    void anUnusablePassphraseReplacesNothing() throws Exception {
        NodeId node = open(null);

        assertRefused(passphrase("\n"), "is empty");
        assertRefused(saved(CYRILLIC, WINDOWS_1251), "is not UTF-8");

        assertThat(open(null)).isEqualTo(node);
    }

    @Test
    void openPermissionsAreRefused() throws Exception {
        open(null);
        Path key = temp.resolve("gateway/identity.key");
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r-----"));
        assertThatExceptionOfType(OperatorError.class)
                .isThrownBy(() -> open(null))
                .withMessageContaining("chmod 600");
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
        Files.setPosixFilePermissions(temp.resolve("gateway"), PosixFilePermissions.fromString("rwxr-xr-x"));
        assertThatExceptionOfType(OperatorError.class)
                .isThrownBy(() -> open(null))
                .withMessageContaining("chmod 700");
    }

    @Test
    void oneFolderServesOneNodeAtATime() {
        try (IdentityCustody held = IdentityCustody.open(temp.resolve("gateway"), null, random, List.of())) {
            assertThat(held.passphraseBesideKey()).isTrue();
            assertThatExceptionOfType(OperatorError.class)
                    .isThrownBy(() -> open(null))
                    .withMessageContaining("in use by another node");
        }
    }

    @Test
    void aDamagedKeyIsSaidToBeDamaged() throws Exception {
        open(null);
        Path key = temp.resolve("gateway/identity.key");
        byte[] bytes = Files.readAllBytes(key);
        bytes[0] ^= 1;
        Files.write(key, bytes);
        assertThatExceptionOfType(OperatorError.class)
                .isThrownBy(() -> open(null))
                .withMessageContaining("damaged");
    }

    @Test
    void twoPassphrasesInACodePageAreNotTheSame() throws Exception {
        Path first = saved(CYRILLIC, WINDOWS_1251);
        assertThatExceptionOfType(OperatorError.class)
                .isThrownBy(() -> open(first))
                .withMessageContaining(first + " is not UTF-8 (line 1)")
                .withMessageContaining("save it as UTF-8");
        assertThat(temp.resolve("gateway/identity.key")).doesNotExist();
    }

    @Test
    @Tag("slow")
    void aPassphraseOpensInWhateverEncodingAnEditorSavesIt() throws Exception {
        NodeId node = open(passphrase("Schöner langer Satz 7\n"));
        for (String text : List.of("\ufeffSchöner langer Satz 7", "Schöner langer Satz 7\r\n")) {
            assertThat(open(passphrase(text))).isEqualTo(node);
            assertThat(open(saved("\ufeff" + text, StandardCharsets.UTF_16LE))).isEqualTo(node);
            assertThat(open(saved("\ufeff" + text, StandardCharsets.UTF_16BE))).isEqualTo(node);
        }
        assertRefused(passphrase("Schöner langer Satz 8"), "does not open");
        assertRefused(saved("Schöner langer Satz 7", WINDOWS_1252), "is not UTF-8");
    }

    /** Bytes that are not UTF-8 all counted as the same letter when such a key was made. */
    @Test
    @Tag("slow")
    void aKeyMadeWithACodePageOpensAndFromThenOnWithThatFileAlone() throws Exception {
        NodeId node = sealedBefore(CYRILLIC.getBytes(WINDOWS_1251));

        assertThat(open(saved(CYRILLIC, WINDOWS_1251))).isEqualTo(node);

        assertRefused(saved(CYRILLIC_OF_SAME_LENGTH, WINDOWS_1251), "is not UTF-8");
        assertRefused(passphrase("\ufffd".repeat(9) + " " + "\ufffd".repeat(6)), "U+FFFD");
        assertRefused(passphrase("пароль"), "does not open");
        assertThat(open(saved(CYRILLIC, WINDOWS_1251))).isEqualTo(node);
    }

    @Test
    @Tag("slow")
    void aKeyMadeWithACodePageOpensWithTheSameTextInUtf8AndThenNoMoreWithTheCodePage() throws Exception {
        NodeId node = sealedBefore(CYRILLIC.getBytes(WINDOWS_1251));
        open(saved(CYRILLIC, WINDOWS_1251));

        assertThat(open(passphrase(CYRILLIC))).isEqualTo(node);

        assertThat(open(passphrase(CYRILLIC))).isEqualTo(node);
        assertRefused(saved(CYRILLIC, WINDOWS_1251), "is not UTF-8");
    }

    @Test
    @Tag("slow")
    void aKeyMadeWithAByteOrderMarkOrUtf16OpensWithThatFileAndThenWithItsText() throws Exception {
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            String text = "\ufeffSchöner langer Satz 7\r\n";
            NodeId node = sealedBefore(text.getBytes(charset));
            assertThat(open(saved(text, charset))).as(charset.name()).isEqualTo(node);
            assertThat(open(passphrase("Schöner langer Satz 7")))
                    .as(charset.name())
                    .isEqualTo(node);
        }
    }

    @Test
    @Tag("slow")
    void aStartWithAWrongPassphraseDoesNotUseUpTheMigration() throws Exception {
        String text = "\ufeffSchöner langer Satz 7";
        NodeId node = sealedBefore(text.getBytes(StandardCharsets.UTF_8));

        assertRefused(passphrase("another one"), "does not open");
        assertRefused(temp.resolve("nowhere"), "is not a readable file");

        assertThat(open(passphrase(text))).isEqualTo(node);
    }

    @Test
    void aCurrentFolderTriesNoEarlierReading() throws Exception {
        String text = "\ufeffSchöner langer Satz 7";
        sealedBefore(text.getBytes(StandardCharsets.UTF_8));
        Files.writeString(temp.resolve("gateway").resolve(DataFormat.FILE), DataFormat.CURRENT + "\n");

        assertRefused(passphrase(text), "does not open");
    }

    @Test
    void aPassphraseFileThatIsNoneIsNamed() throws Exception {
        assertRefused(temp.resolve("nowhere"), "is not a readable file");
        assertRefused(temp, "is not a readable file");
        assertRefused(passphrase("x".repeat(5_000)), "is not a readable file");
        assertRefused(passphrase("\ufeff\r\n"), "is empty");
    }

    private void assertRefused(Path passphrase, String why) {
        assertThatExceptionOfType(OperatorError.class)
                .isThrownBy(() -> open(passphrase))
                .withMessageContaining(why);
    }

    private Path saved(String text, Charset charset) throws Exception {
        return Files.write(temp.resolve("pass"), text.getBytes(charset));
    }

    /** A key as release 0.1.0 made it with a passphrase file of these bytes. */
    private NodeId sealedBefore(byte[] passphraseFile) throws Exception {
        Path folder = temp.resolve("gateway");
        Files.createDirectories(
                folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        byte[] seed = new byte[Bytes32.LENGTH];
        random.nextBytes(seed);
        byte[] salt = new byte[SealedSeed.SALT_BYTES];
        byte[] nonce = new byte[SealedSeed.NONCE_BYTES];
        byte[] header = new ByteWriter()
                .bytes(new byte[] {'N', 'M', 'I', 'K'})
                .u8(1)
                .u32(8)
                .u16(1)
                .u8(1)
                .bytes(salt)
                .bytes(nonce)
                .toArray();
        Argon2BytesGenerator argon2 = new Argon2BytesGenerator();
        argon2.init(new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                .withMemoryAsKB(8)
                .withIterations(1)
                .withParallelism(1)
                .withSalt(salt)
                .build());
        byte[] key = new byte[32];
        String taken = new String(passphraseFile, StandardCharsets.UTF_8).replaceAll("[\r\n]+$", "");
        argon2.generateBytes(taken.toCharArray(), key);
        Cipher gcm = Cipher.getInstance("AES/GCM/NoPadding");
        gcm.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, "AES"), new GCMParameterSpec(128, nonce));
        gcm.updateAAD(header);
        Path file = folder.resolve("identity.key");
        Files.deleteIfExists(file);
        Files.deleteIfExists(folder.resolve(DataFormat.FILE));
        DataFolder.createPrivateFile(
                file, new ByteWriter().bytes(header).bytes(gcm.doFinal(seed)).toArray());
        return new IdentityKey(seed).nodeId();
    }
}
