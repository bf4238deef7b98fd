package org.nonos.mesh.gateway.service.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

class SharedAnswerTest {

    @Test
    void furtherRequestsShareAComputationThatBeginsAfterThem() {
        List<CompletableFuture<String>> begun = new ArrayList<>();
        SharedAnswer<String> answer = new SharedAnswer<>(Mono.fromFuture(() -> {
            begun.add(new CompletableFuture<>());
            return begun.getLast();
        }));
        List<CompletableFuture<String>> asked =
                Stream.generate(() -> answer.get().toFuture()).limit(5).toList();
        assertThat(begun).hasSize(2);

        asked.get(2).cancel(false);
        begun.get(0).completeExceptionally(new IllegalStateException());
        begun.get(1).complete("old");
        begun.get(2).complete("new");

        assertThat(begun).hasSize(3);
        assertThat(asked.get(0)).isCompletedExceptionally();
        assertThat(asked.get(1)).isCompletedWithValue("old");
        assertThat(asked.subList(3, 5)).allMatch(it -> "new".equals(it.getNow("")));
    }
}
