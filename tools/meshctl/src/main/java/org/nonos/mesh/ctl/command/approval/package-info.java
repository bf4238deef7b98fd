/** Defines the verbs of {@code mesh approval}. Only {@code request} needs a node. */
@NullMarked
package org.nonos.mesh.ctl.command.approval;

import org.jspecify.annotations.NullMarked;
