package org.nonos.mesh.apps.sharing.zone;

import java.util.concurrent.Executor;

/** All the threads, timers and waiting that the roles have, so that a simulation can run them in virtual time. */
public interface ZoneExecutor extends Executor {
    /** For work that blocks. A simulation may run it on the calling thread. */
    @Override
    void execute(Runnable work);

    /** The action must not block. */
    void afterMillis(long delayMillis, Runnable action);

    <T> Mailbox<T> newMailbox();
}
