package org.nonos.mesh.state.service.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StartProgressTest {

    private long nowMillis;
    private final List<String> log = new ArrayList<>();
    private final StartProgress progress = new StartProgress(() -> nowMillis, log::add);

    @Test
    void onlyALongStartIsLoggedAndItNoLongerBlamesTheGateway() {
        assertThat(progress.sentence()).contains("gateway");
        nowMillis += 60_000;
        progress.begin();
        nowMillis += StartProgress.LOG_INTERVAL_MILLIS - 1;
        progress.recordRead();
        assertThat(log).isEmpty();

        nowMillis++;
        progress.recordRead();
        progress.recordRead();

        assertThat(log).singleElement().asString().contains("2 stored records");
        assertThat(progress.sentence()).contains("3 stored records").doesNotContain("gateway");
    }
}
