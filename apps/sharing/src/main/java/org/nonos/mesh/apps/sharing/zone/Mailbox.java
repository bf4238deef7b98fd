package org.nonos.mesh.apps.sharing.zone;

import java.util.Optional;

/** A queue on which one thread waits for others. Waiting ends with a {@link ZoneFailure} when the thread is interrupted or the node stops. */
public interface Mailbox<T> {
    /** Never blocks; the users bound the number of items. */
    void put(T item);

    T take();

    /** Empty if nothing comes in time. */
    Optional<T> take(long timeoutMillis);
}
