/** These calls publish releases under a label, take them back, and show how a rollout went. */
@NullMarked
package org.nonos.mesh.admin.rollout;

import org.jspecify.annotations.NullMarked;
