package org.nonos.mesh.gateway.follow;

import java.util.concurrent.atomic.AtomicBoolean;
import org.nonos.mesh.gateway.zone.Mailbox;
import org.nonos.mesh.gateway.zone.ZoneExecutor;

/** A sleep that another thread can end. Calls of {@link #wake} do not pile up. */
final class Sleep {

    private final Mailbox<Boolean> mailbox;
    private final AtomicBoolean woken = new AtomicBoolean();

    Sleep(ZoneExecutor executor) {
        this.mailbox = executor.newMailbox();
    }

    void wake() {
        if (!woken.getAndSet(true)) {
            mailbox.put(true);
        }
    }

    void forMillis(long millis) {
        if (mailbox.take(millis).isPresent()) {
            woken.set(false);
        }
    }
}
