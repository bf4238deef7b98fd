/** The format of the signals that wake a label's followers. The rules are in docs/spec/label-signals.md. */
@NullMarked
package org.nonos.mesh.rollout.signal;

import org.jspecify.annotations.NullMarked;
