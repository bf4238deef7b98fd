/**
 * The node's journal of events, and the exchange of operator events with peers.
 *
 * <p>{@link org.nonos.mesh.gateway.event.EventCore} takes every input. The journal gives each event its id, and remembers which events it
 * has lost. Operator events travel in signed batches. The batches of one issuer and topic form a numbered feed, so that a peer can ask for
 * exactly what it lacks.
 */
@NullMarked
package org.nonos.mesh.gateway.event;

import org.jspecify.annotations.NullMarked;
