package org.nonos.mesh.gateway.service.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.gateway.service.admin.TokenFilesRule;
import org.nonos.mesh.gateway.service.key.SecretGuard;
import org.nonos.mesh.protocol.realm.RealmKeys;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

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

        assertThat(tokens.find(ADMIN).map(AdminToken.Secret::kind)).contains(AdminToken.Kind.ADMIN);
        assertThat(tokens.find(READ).map(AdminToken.Secret::kind)).contains(AdminToken.Kind.READ);
        assertThat(tokens.mayRead(earlier)).isFalse();
        assertThat(folder.resolve(AdminToken.FILE)).hasContent(ADMIN);
    }

    @Test
    void aChangedFileReplacesTheTokenOfARunningNodeUnlessItIsUnusable() throws IOException {
        Path source = Files.writeString(folder.resolve("a"), ADMIN);
        AdminToken tokens = AdminToken.open(folder, source, null, random);
        SecretGuard guard = SecretGuard.of(Map.of(), () -> RealmKeys.NONE, tokens::asFiles, random);
        CompletableFuture<Void> ended =
                tokens.find(ADMIN).orElseThrow().whenReplaced().toFuture();
        String next = "0123456789".repeat(4);
        try (TokenFileWatch watch = new TokenFileWatch(tokens)) {
            Files.writeString(source, "too-short");
            watch.poll();
            assertThat(tokens.mayRead(ADMIN)).isTrue();
            assertThat(ended).isNotDone();
            guard.check("It", next);

            Files.writeString(source, next);
            watch.poll();
        }

        assertThat(tokens.mayRead(ADMIN)).isFalse();
        assertThat(tokens.mayRead(next)).isTrue();
        assertThat(ended).isDone();
        assertThat(folder.resolve(AdminToken.FILE)).hasContent(next);
        assertThatThrownBy(() -> guard.check("It", next)).hasMessageContaining("admin token");
        assertThat(tokens.renew(AdminToken.Kind.ADMIN)).isEmpty();
    }

    @Test
    void theCheckOfSettingsRefusesWhatAStartWould() throws IOException {
        Path admin = Files.writeString(folder.resolve("a"), ADMIN);
        Path read = folder.resolve("r");
        Binder settings = new Binder(new MapConfigurationPropertySource(Map.of(
                "mesh.gateway.admin-token-file", admin.toString(), "mesh.gateway.read-token-file", read.toString())));
        Runnable check = () -> new TokenFilesRule().check(settings);

        assertThatThrownBy(check::run).hasMessageContaining(read + " cannot be read");
        Files.writeString(read, "too-short");
        assertThatThrownBy(check::run).hasMessageContaining(read + " must hold one token");
        Files.writeString(read, ADMIN);
        assertThatThrownBy(check::run).hasMessageContaining("two different tokens");

        Files.writeString(read, READ);
        check.run();
        assertThat(folder.resolve(AdminToken.FILE)).doesNotExist();
    }

    @Test
    void aDeletedTokenIsReplaced() throws IOException {
        AdminToken tokens = AdminToken.open(folder, random);
        Path file = folder.resolve(AdminToken.FILE);
        String old = Files.readString(file);
        Files.delete(file);

        assertThat(tokens.reload()).isTrue();

        assertThat(tokens.mayRead(old)).isFalse();
        assertThat(tokens.mayRead(Files.readString(file))).isTrue();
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
