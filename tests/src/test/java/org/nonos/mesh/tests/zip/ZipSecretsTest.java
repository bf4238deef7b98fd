package org.nonos.mesh.tests.zip;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.nonos.mesh.protocol.secret.KnownSecrets;
import org.nonos.mesh.protocol.secret.SecretScanner;
import org.nonos.mesh.protocol.secret.SecretText;

/** The search for secrets must see every file that a reader could get out of an archive. */
class ZipSecretsTest {

    static List<ZipCorpus.Sample> samples() throws IOException {
        return ZipCorpus.ofSites("<p>" + SecretText.generate(new SecureRandom()) + "</p>");
    }

    @ParameterizedTest
    @MethodSource("samples")
    void theScannerFindsTheSecret(ZipCorpus.Sample sample) {
        SecretScanner scanner = new SecretScanner(KnownSecrets.NONE, "sample.zip");
        scanner.update(sample.zip(), 0, sample.zip().length);

        assertThat(scanner.finish()).isPresent();
    }
}
