package org.nonos.mesh.gateway.service.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SuppliedTokensTest {
    private static final String ADMIN = "a".repeat(32);
    private static final String READ = "r".repeat(32);

    private final SecureRandom random = new SecureRandom();

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM"})
    void theyReplaceTheNodesOwnTokens(Charset encoding) throws IOException {
        AdminToken.open(folder, random);
        String earlier = Files.readString(folder.resolve(AdminToken.FILE)).strip();
        Path admin = Files.writeString(folder.resolve("a"), ADMIN + "\r\n", encoding);
        Path read = Files.writeString(folder.resolve("r"), READ, encoding);

        AdminToken tokens = AdminToken.open(folder, admin, read, random);

        assertThat(tokens.matches(ADMIN)).isTrue();
        assertThat(tokens.mayRead(READ)).isTrue();
        assertThat(tokens.matches(READ)).isFalse();
        assertThat(tokens.mayRead(earlier)).isFalse();
        assertThat(folder.resolve(AdminToken.FILE)).hasContent(ADMIN);
    }

    @Test
    void aMissingShortOrSharedTokenIsRefusedAndNotStored() throws IOException {
        Path file = folder.resolve("supplied");

        assertThatThrownBy(() -> AdminToken.open(folder, file, null, random))
                .hasMessageContaining(file + " cannot be read");
        Files.writeString(file, "too-short");
        assertThatThrownBy(() -> AdminToken.open(folder, file, null, random))
                .hasMessageContaining("32 to 256")
                .hasMessageNotContaining("too-short");
        Files.writeString(file, ADMIN);
        assertThatThrownBy(() -> AdminToken.open(folder, file, file, random))
                .hasMessageContaining("two different tokens");
        assertThat(folder.resolve(AdminToken.FILE)).doesNotExist();
    }
}
