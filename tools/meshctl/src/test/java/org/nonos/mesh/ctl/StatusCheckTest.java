package org.nonos.mesh.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.ctl.job.Job;
import org.nonos.mesh.ctl.job.JobFolder;
import org.nonos.mesh.ctl.job.JobReport;

/** The first line of {@code mesh status} tells a person how the node is, and the exit status of {@code --check} tells a script. */
class StatusCheckTest extends WithFakeNode {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CRITICAL | GATEWAY-LAYER-DOWN   | 2 | 1 | The node is not healthy. This part fails: trust.
            WARNING  | GATEWAY-LAYER-BUSY   | 2 | 1 | The node is not healthy. This part fails: trust.
            CRITICAL | GATEWAY-RUNTIME-DOWN | 2 | 1 | The node is not healthy. This part fails: runtime.
            CRITICAL | TRUST-CORE-FAILED    | 2 | 0 | The node works, but 1 thing needs attention.
            WARNING  | GATEWAY-DISK-LOW     | 0 | 0 | The node works, but 1 thing needs attention.
            WARNING  | ROUTING-NO-LINKS     | 0 | 0 | The node is healthy, but it is not connected
            INFO     | GATEWAY-NO-BBR       | 2 | 0 | The node is healthy. There is nothing to do.
            """)
    void onlyCheckTurnsTheVerdictIntoAnExitStatus(
            String severity, String code, int links, int status, String headline) {
        node.on("GET status", 200, """
                {"links":%d,"layers":[{"name":"trust","findings":[{"code":"%s","severity":"%s"}]}]}""".formatted(links, code, severity));

        Ran checked = mesh("status", "--check");

        assertThat(checked.out()).startsWith(headline).doesNotContain("FACTS");
        assertThat(checked.status()).isEqualTo(status);
        assertThat(mesh("status", "--check", "--json").status()).isEqualTo(status);
        assertThat(mesh("status").status()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"follow,true,1", "follow,false,0", "watch,true,0"})
    void aKeptFollowThatCannotWorkFailsTheCheck(String kind, boolean kept, int status) {
        node.on("GET status", 200, "{\"links\":2,\"layers\":[]}")
                .on("GET jobs?limit=200", 200, """
                {"items":[{"jobId":"0123abcd","kind":"%s","kept":%s,"problem":"permission is denied"}]}""".formatted(kind, kept));
        Ran checked = mesh("status", "--check");
        assertThat(checked.status()).isEqualTo(status);
        assertThat(checked.out().contains("permission is denied")).isEqualTo(status == 1);
    }

    @ParameterizedTest
    @CsvSource({"no node answers,0", "'" + JobReport.WAITING_FOR_DISK + "it is gone',1"})
    void oneFailedLookupPassesButAMissingFolderDoesNot(String problem, int status) {
        node.on("GET status", 200, "{\"links\":2,\"layers\":[]}")
                .on("GET follows", 200, """
                {"items":[{"jobId":"0123abcd","lookupProblem":"failed","confirmedAtMillis":1}]}""")
                .on("GET jobs?limit=200", 200, """
                {"items":[{"jobId":"0123abcd","kind":"follow","kept":true,"problem":"%s"}]}""".formatted(problem));
        assertThat(mesh("status", "--check").status()).isEqualTo(status);
    }

    @Test
    void aFollowThatHasEndedFailsTheCheckUntilItIsForgotten() throws IOException {
        node.on("GET status", 200, "{\"links\":2,\"layers\":[]}");
        Job job = new Job("follow", "app", List.of(), "stable.app").end("The link is withdrawn.");
        new JobFolder(data).save(job);
        assertThat(mesh("status", "--check").status()).isOne();
        mesh("service", "forget", job.id());
        assertThat(mesh("status", "--check").status()).isZero();
    }
}
