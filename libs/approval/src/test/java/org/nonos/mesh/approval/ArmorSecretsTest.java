package org.nonos.mesh.approval;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.secret.KnownSecrets;
import org.nonos.mesh.protocol.secret.SecretScanner;

class ArmorSecretsTest {
    @ParameterizedTest
    @EnumSource
    void onlyAPrivateKeyIsFoundInAnArchive(Armor kind) throws IOException {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(archive)) {
            out.write(kind.wrap(new byte[32]).replace("\n", "\r\n").getBytes(US_ASCII));
        }
        SecretScanner scanner = new SecretScanner(KnownSecrets.NONE, "keys.gz");
        scanner.update(archive.toByteArray(), 0, archive.size());

        assertThat(scanner.finish().isPresent()).isEqualTo(kind == Armor.PRIVATE_KEY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "UTF-16LE"})
    void aPrivateKeyIsFoundInUtf16(Charset encoding) {
        byte[] saved = Armor.PRIVATE_KEY.wrap(new byte[32]).getBytes(encoding);
        SecretScanner scanner = new SecretScanner(KnownSecrets.NONE, "key");
        scanner.update(saved, 0, saved.length);

        assertThat(scanner.finish()).isPresent();
    }
}
