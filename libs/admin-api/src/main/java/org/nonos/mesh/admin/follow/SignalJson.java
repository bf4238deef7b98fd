package org.nonos.mesh.admin.follow;

/**
 * Says how a wait for a label's signal has ended.
 *
 * @param moved whether a zone's owner has signalled a change of its labels; only a new read shows which label has changed
 * @param cursor the value of {@code after} for the next wait
 */
public record SignalJson(boolean moved, long cursor) {}
