package org.nonos.mesh.zone;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.secret.FoundSecret;
import org.nonos.mesh.protocol.secret.KnownSecrets;
import org.nonos.mesh.protocol.secret.SecretScanner;

/** The check before publishing knows the forms in which keys are really stored. */
class KeysAreSecretsTest {
    private static Optional<String> scan(byte[] file) {
        SecretScanner scanner = new SecretScanner(KnownSecrets.NONE, "");
        scanner.update(file, 0, file.length);
        return scanner.finish().map(FoundSecret::kind);
    }

    @Test
    void storedAndExportedKeysAreFound() {
        RootKey root = RootKey.generate(new Random(1));

        assertThat(scan(root.encodeSecret())).contains("a zone's key");
        assertThat(scan(root.newWorkingKey(1, new Random(2)).encodeSecret())).contains("a zone's key");
        assertThat(scan(Base64.getMimeEncoder().encode(root.encodeSecret()))).contains("a zone's root key");
    }
}
