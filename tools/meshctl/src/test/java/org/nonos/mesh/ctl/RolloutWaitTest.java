package org.nonos.mesh.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.ctl.client.ExitCode;

/** A wait succeeds only for the release with which it began. */
@Tag("slow")
class RolloutWaitTest extends WithFakeNode {
    private static final String STATUS = "GET rollouts/stable.shop/status?wait=";
    private static final String HELD = STATUS + "&hold=true";

    @Test
    void theAwaitedReleaseCompletes() {
        node.once(STATUS, 200, status("a", "pending")).on(HELD, 200, status("a", "complete"));
        assertThat(await().status()).isEqualTo(ExitCode.OK);
    }

    @Test
    void aReleaseThatIsUndoneDuringTheWaitDoesNotSucceed() {
        node.once(STATUS, 200, status("a", "pending")).on(HELD, 200, status("b", "complete"));
        Ran ran = await();
        assertThat(ran.status()).isEqualTo(ExitCode.CANNOT_TELL);
        assertThat(ran.err()).contains("moved to bbbbbbbb", "before all servers ran aaaaaaaa");
    }

    @Test
    void aReleaseThatWasUndoneBeforeTheWaitDoesNotSucceed() {
        node.on(STATUS, 200, status("b", "complete"));

        assertThat(await("--capsule=aaaaaaaa").status()).isEqualTo(ExitCode.CANNOT_TELL);
        assertThat(await("--capsule=" + "b".repeat(64)).status()).isEqualTo(ExitCode.OK);
    }

    private Ran await(String... options) {
        Stream<String> words = Stream.of(
                "rollout",
                "status",
                "stable.shop",
                "--wait",
                "--url",
                node.url(),
                "--token-file",
                data.resolve("gateway/admin-token").toString());
        return mesh(Stream.concat(words, Stream.of(options)).toArray(String[]::new));
    }

    private static String status(String digit, String state) {
        return """
                {"name":"stable.shop","capsuleId":"%s","state":"%s","summary":"A summary.","servers":[]}
                """.formatted(digit.repeat(64), state);
    }
}
