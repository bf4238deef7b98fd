package org.nonos.mesh.tests.zip;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.protocol.secret.KnownSecrets;
import org.nonos.mesh.protocol.secret.SecretScanner;

/** A reader may refuse an archive that another takes, but no two may give different bytes for one name. */
class ZipReadersTest {

    static List<ZipCorpus.Sample> samples() throws IOException {
        return ZipCorpus.all();
    }

    static Stream<Arguments> pairs() throws IOException {
        return samples().stream()
                .flatMap(sample -> Stream.of(ZipReader.values()).map(reader -> Arguments.of(sample, reader)));
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void aReaderGivesTheSameFileAsTheOthersOrRefuses(ZipCorpus.Sample sample, ZipReader reader, @TempDir Path scratch)
            throws IOException {
        if (List.of(sample.readers()).contains(reader)) {
            assertThat(reader.read(sample.zip(), ZipCorpus.NAME, scratch))
                    .asString(ISO_8859_1)
                    .isEqualTo(ZipCorpus.CONTENT);
        } else {
            assertThatThrownBy(() -> reader.read(sample.zip(), ZipCorpus.NAME, scratch))
                    .isInstanceOfAny(IOException.class, CtlFailure.class);
        }
    }

    @ParameterizedTest
    @MethodSource("samples")
    void theScannerFindsTheSecret(ZipCorpus.Sample sample) {
        SecretScanner scanner = new SecretScanner(KnownSecrets.NONE, "sample.zip");
        scanner.update(sample.zip(), 0, sample.zip().length);

        assertThat(scanner.finish()).isPresent();
    }
}
