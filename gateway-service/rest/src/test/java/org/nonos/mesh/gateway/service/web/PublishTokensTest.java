package org.nonos.mesh.gateway.service.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.admin.token.CreatedTokenJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.kit.http.AllowedHosts;
import org.springframework.http.HttpMethod;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;
import reactor.core.publisher.Mono;

class PublishTokensTest {

    @TempDir
    Path folder;

    private PublishTokens open() {
        return new PublishTokens(folder, new SecureRandom(), () -> 1);
    }

    @Test
    void tokensAndRevocationsOutlastARestartAndNoSecretIsStored() {
        CreatedTokenJson kept = open().create("stable.shop", "");
        CreatedTokenJson revoked = open().create("stable.shop", "");
        open().revoke(revoked.token().tokenId());

        assertThat(open().find(kept.secret()).map(PublishTokens.Valid::token)).contains(kept.token());
        assertThat(open().find(revoked.secret())).isEmpty();
        assertThat(folder.resolve(PublishTokens.FILE))
                .content()
                .doesNotContain(kept.secret().substring(32));
        assertThat(kept.toString()).doesNotContain(kept.secret());
    }

    @Test
    void aRevocationThatCannotBeStoredAsksToBeRepeated() throws IOException {
        PublishTokens tokens = open();
        CreatedTokenJson created = tokens.create("stable.shop", "");
        Files.delete(folder.resolve(PublishTokens.FILE));
        Files.createDirectories(folder.resolve(PublishTokens.FILE).resolve("obstacle"));

        assertThatThrownBy(() -> tokens.revoke(created.token().tokenId()))
                .satisfies(failure -> assertThat(CallFailure.of(failure).detail())
                        .contains("repeat it")
                        .doesNotContain("automatically"));
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /events, true",
        "POST, /capsules?name=a&version=1, true",
        "POST, /capsules/ID/fetch?direct=false, true",
        "GET, /capsules/ID/content?fetch=true, true",
        "POST, /operator-events, true",
        "POST, /receipts/verify, true",
        "PUT, /bans/abc.mesh, true",
        "POST, /capsules/ID/fetch?direct=true, false",
        "POST, /capsules/ID/fetch?fare=3, false",
        "POST, /capsules/ID/withdraw, false",
        "POST, /capsules/ID/runs, false",
        "DELETE, /capsules/ID, false",
        "DELETE, /bans/abc.mesh, false",
        "POST, /zones/shop/root, false",
        "POST, /publish-tokens?scope=manager, false",
        "POST, /rollouts/stable.shop/releases, false"
    })
    void aManagerTokenAllowsOnlyAManagersCalls(String method, String path, boolean admitted) {
        String secret = open().createForManager("").secret();
        AdminGuard guard = new AdminGuard(
                AdminToken.open(folder, new SecureRandom()), open(), Set.of("localhost"), AllowedHosts.LOCAL, _ -> {});
        MockServerWebExchange call = MockServerWebExchange.from(MockServerHttpRequest.method(
                        HttpMethod.valueOf(method), "/api/v1" + path.replace("ID", "a".repeat(64)))
                .header("Host", "localhost")
                .header("Authorization", "Bearer " + secret));
        AtomicBoolean passed = new AtomicBoolean();

        guard.filter(call, _ -> Mono.fromRunnable(() -> passed.set(true))).block();

        assertThat(passed.get()).isEqualTo(admitted);
        assertThat(Caller.isOperator(call.getRequest())).isFalse();
    }

    @Test
    void aRevocationEndsARunningUpload() {
        PublishTokens tokens = open();
        CreatedTokenJson created = tokens.create("stable.shop", "");
        AdminGuard guard = new AdminGuard(
                AdminToken.open(folder, new SecureRandom()), tokens, Set.of("localhost"), AllowedHosts.LOCAL, _ -> {});
        MockServerWebExchange upload =
                MockServerWebExchange.from(MockServerHttpRequest.post("/api/v1/rollouts/stable.shop/capsules")
                        .header("Host", "localhost")
                        .header("Authorization", "Bearer " + created.secret()));
        AtomicBoolean cancelled = new AtomicBoolean();
        CompletableFuture<Void> answer = guard.filter(
                        upload, _ -> Mono.<Void>never().doOnCancel(() -> cancelled.set(true)))
                .toFuture();
        assertThat(answer).isNotDone();

        tokens.revoke(created.token().tokenId());

        assertThat(cancelled).isTrue();
        assertThat(answer.exceptionNow()).hasMessageContaining("revoked");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[{", "[{}]"})
    void aDamagedFileIsReportedWithItsRemedy(String content) throws IOException {
        Files.writeString(folder.resolve(PublishTokens.FILE), content);
        assertThatThrownBy(this::open).isInstanceOf(OperatorError.class).hasMessageContaining("Delete it");
    }

    @Test
    @Tag("slow")
    void descriptionsAndTheNumberOfTokensAreLimited() {
        PublishTokens tokens = open();
        for (String description : List.of("x".repeat(101), "two\nlines", "two\u2028lines", "ci\u202egnp")) {
            assertThatThrownBy(() -> tokens.create("stable.shop", description)).isInstanceOf(CallFailure.class);
        }
        IntStream.range(0, PublishTokens.MAX_TOKENS).forEach(_ -> tokens.create("stable.shop", ""));
        assertThatThrownBy(() -> tokens.create("stable.shop", "")).hasMessageContaining("limit");
    }
}
