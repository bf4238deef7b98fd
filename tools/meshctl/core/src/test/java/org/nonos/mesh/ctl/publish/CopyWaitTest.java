package org.nonos.mesh.ctl.publish;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.admin.follow.CandidateJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.rollout.follow.LabelName;

class CopyWaitTest {

    private static final String ID = "ab".repeat(32);
    private static final CandidateJson COPIED = new CandidateJson(true, true, 9, 1, List.of("seed.onion"), List.of());

    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private long seconds;

    private List<String> run(Supplier<CandidateJson> node) {
        PrintStream out = new PrintStream(err, true, UTF_8);
        return new CopyWait(
                        new CopyWait.Target(
                                LabelName.parse("stable.shop").asOptional().orElseThrow(),
                                false,
                                () -> Optional.of("mesh:link")),
                        ID,
                        CopyWait.Subject.release(100),
                        Duration.ofMinutes(1),
                        new ProgressBar(out, false, ""),
                        out)
                .run(node, () -> 1_000 * seconds, () -> seconds++);
    }

    @Test
    void aSlowDownloadNeedsNoAdvice() {
        assertThat(run(() -> seconds < 50 ? new CandidateJson(true, true, seconds, 0, List.of(), List.of()) : COPIED))
                .containsExactly("seed.onion");
        assertThat(err.toString(UTF_8)).doesNotContain("mesh seed");
    }

    @ParameterizedTest
    @CsvSource({
        "false, false, 0, 1, is new",
        "true, true, 0, 16, No node is fetching",
        "true, false, 0, 16, mesh doctor",
        "true, true, 1, 16, test download"
    })
    void theAdviceComesEarlyAndNamesBothCommands(
            boolean exists, boolean announced, int offers, int copiedAtSeconds, String cause) {
        run(() -> seconds < copiedAtSeconds
                ? new CandidateJson(exists, announced, 0, offers, List.of(), List.of())
                : COPIED);

        assertThat(err.toString(UTF_8))
                .contains(cause, "mesh name add shop 'mesh:link'", "mesh seed stable.shop --follow");
    }

    @Test
    void anOfferAloneEndsInATimeout() {
        assertThatThrownBy(() -> run(() -> new CandidateJson(true, true, 100, 1, List.of(), List.of())))
                .hasMessageContainingAll("has not moved", "--timeout", "mesh zone set shop stable " + ID)
                .isInstanceOfSatisfying(
                        CtlFailure.class, it -> assertThat(it.exitCode()).isEqualTo(ExitCode.TRY_LATER));
        assertThat(seconds).isEqualTo(60);
        assertThat(err.toString(UTF_8)).containsOnlyOnce("--follow");
    }
}
