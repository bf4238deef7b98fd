package org.nonos.mesh.kit.loop;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a repeated task alive, since a scheduler never runs a task again that has thrown. It logs the first of consecutive failures. */
public final class PeriodicTask implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodicTask.class);

    private final Runnable task;
    private volatile boolean failing;

    public PeriodicTask(Runnable task) {
        this.task = task;
    }

    @Override
    public void run() {
        try {
            task.run();
            failing = false;
        } catch (RuntimeException e) {
            if (!failing) {
                LOG.error("A periodic task has failed. The node keeps trying it.", e);
            }
            failing = true;
        }
    }
}
