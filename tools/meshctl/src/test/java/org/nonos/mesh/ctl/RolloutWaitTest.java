package org.nonos.mesh.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.ctl.client.ExitCode;

/** A wait succeeds only for the release with which it began. */
@Tag("slow")
class RolloutWaitTest extends WithFakeNode {
    private static final String STATUS = "GET rollouts/stable.shop/status";

    @Test
    void theAwaitedReleaseCompletes() {
        node.once(STATUS, 200, status("a", "pending")).on(STATUS, 200, status("a", "complete"));
        assertThat(await().status()).isEqualTo(ExitCode.OK);
    }

    @Test
    void aReleaseThatIsUndoneDuringTheWaitDoesNotSucceed() {
        node.once(STATUS, 200, status("a", "pending")).on(STATUS, 200, status("b", "complete"));
        Ran ran = await();
        assertThat(ran.status()).isEqualTo(ExitCode.CANNOT_TELL);
        assertThat(ran.err()).contains("moved to bbbbbbbb", "before all servers ran aaaaaaaa");
    }

    private Ran await() {
        return mesh(
                "rollout",
                "status",
                "stable.shop",
                "--wait",
                "--url",
                node.url(),
                "--token-file",
                data.resolve("gateway/admin-token").toString());
    }

    private static String status(String digit, String state) {
        return """
                {"name":"stable.shop","capsuleId":"%s","state":"%s","summary":"A summary.","servers":[]}
                """.formatted(digit.repeat(64), state);
    }
}
