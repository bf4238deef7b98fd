package org.nonos.mesh.apps.sharing.service.zone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.Mailbox;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;

class ZoneThreadsTest {
    @Test
    void closingReleasesThreadsOfOthersThatWait() {
        ZoneThreads threads = new ZoneThreads();
        Mailbox<String> mailbox = threads.newMailbox();
        threads.afterMillis(1, () -> mailbox.put("timer"));
        assertThat(mailbox.take(Intervals.MINUTE)).contains("timer");
        FutureTask<String> waiting = new FutureTask<>(mailbox::take);
        Thread waiter = Thread.startVirtualThread(waiting);
        while (waiter.getState() == Thread.State.RUNNABLE) {
            Thread.onSpinWait();
        }
        threads.close();
        FutureTask<String> late = new FutureTask<>(mailbox::take);
        Thread.startVirtualThread(late);
        for (FutureTask<String> task : List.of(waiting, late)) {
            assertThatThrownBy(() -> task.get(1, TimeUnit.MINUTES)).hasCauseInstanceOf(ZoneFailure.class);
        }
    }
}
