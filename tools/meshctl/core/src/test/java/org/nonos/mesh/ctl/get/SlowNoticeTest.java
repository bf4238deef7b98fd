package org.nonos.mesh.ctl.get;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.admin.zone.RouteJson;
import org.nonos.mesh.ctl.view.ProgressBar;

class SlowNoticeTest {
    private long nowMillis;

    @ParameterizedTest
    @CsvSource({
        "1000, 30, relayed, 1",
        "2999, 30, direct, 1",
        "3000, 30, relayed, 0",
        "1000, 16, relayed, 0",
        "1000, 30, none, 0"
    })
    void aTransferThatIsSlowAndFarFromItsEndIsExplainedOnce(long bytesPerMilli, long seconds, String kind, int notes) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, UTF_8);
        ProgressBar bar = new SlowNotice(() -> nowMillis, out)
                .watch(new ProgressBar(out, false, "getting"), () -> new RouteJson(kind, "The cause."));
        bar.expect(1_000 * seconds * bytesPerMilli);

        for (; nowMillis <= 1_000 * seconds; nowMillis += 500) {
            bar.accept(nowMillis * bytesPerMilli);
        }

        assertThat(printed.toString(UTF_8).lines()).hasSize(notes).allMatch(it -> it.endsWith("The cause."));
    }
}
