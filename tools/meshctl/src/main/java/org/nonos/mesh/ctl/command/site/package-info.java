/** Commands that reach and offer sites and TCP services. */
@NullMarked
package org.nonos.mesh.ctl.command.site;

import org.jspecify.annotations.NullMarked;
