/**
 * Decides when the time of day may be believed. {@link org.nonos.mesh.protocol.clock.ClockCheck} has the rule, and each process has one.
 * A store whose rows expire also has a {@link org.nonos.mesh.protocol.clock.StoreClock}, which keeps counting time while that rule
 * doubts the clock.
 */
@NullMarked
package org.nonos.mesh.protocol.clock;

import org.jspecify.annotations.NullMarked;
