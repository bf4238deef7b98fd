package org.nonos.mesh.apps.sharing.zone;

import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;

/** Tells the work that waits after a failure when an outage has ended, so that no pause outlasts its cause. Any thread may use it. */
public final class Repairs {

    private final Set<Runnable> listeners = new CopyOnWriteArraySet<>();

    /** Runs the listener, which must not block, after each repair. The returned action ends that. */
    public Runnable subscribe(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    public void announce() {
        listeners.forEach(Runnable::run);
    }
}
