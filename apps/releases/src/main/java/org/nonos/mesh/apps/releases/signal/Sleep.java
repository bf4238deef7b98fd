package org.nonos.mesh.apps.releases.signal;

import java.util.concurrent.atomic.AtomicBoolean;
import org.nonos.mesh.apps.sharing.zone.Mailbox;
import org.nonos.mesh.apps.sharing.zone.ZoneExecutor;

/** A sleep that another thread can end. Calls of {@link #wake} do not pile up. */
public final class Sleep {

    private final Mailbox<Boolean> mailbox;
    private final AtomicBoolean woken = new AtomicBoolean();

    public Sleep(ZoneExecutor executor) {
        this.mailbox = executor.newMailbox();
    }

    public void wake() {
        if (!woken.getAndSet(true)) {
            mailbox.put(true);
        }
    }

    public void forMillis(long millis) {
        if (mailbox.take(millis).isPresent()) {
            woken.set(false);
        }
    }
}
