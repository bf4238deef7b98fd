package org.nonos.mesh.protocol.core;

import java.util.List;

/** An effect that wants something kept. */
public interface Durable {

    List<Write> writes();

    /**
     * Returns whether the writes only save work, so that a power cut may undo them. They are committed like others, and
     * survive the end of the process, but the core does not wait for the disk. Nothing may be acknowledged on their basis.
     */
    default boolean mayBeLost() {
        return false;
    }
}
