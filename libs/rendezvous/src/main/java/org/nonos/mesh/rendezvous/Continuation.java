package org.nonos.mesh.rendezvous;

import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;

/**
 * What a core does next once something has come, with the clocks and the sink of the step in which it came.
 *
 * @param <T> what has come
 * @param <E> the core's effects
 */
@FunctionalInterface
interface Continuation<T, E> {

    void resume(T value, Clocks now, Effects<E> out);
}
