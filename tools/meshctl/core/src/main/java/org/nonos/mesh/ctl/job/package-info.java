/** Watches and follows that outlast their terminal, and what they report to the node. */
@NullMarked
package org.nonos.mesh.ctl.job;

import org.jspecify.annotations.NullMarked;
