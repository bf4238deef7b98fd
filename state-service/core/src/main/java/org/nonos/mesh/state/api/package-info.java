/** What goes into the state core and what comes out: inputs, effects, answers, limits and timing. */
@NullMarked
package org.nonos.mesh.state.api;

import org.jspecify.annotations.NullMarked;
