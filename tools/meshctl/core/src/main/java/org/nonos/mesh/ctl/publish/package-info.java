/** What leaves this machine when a file or folder is published: selection, checks for secrets and changes, upload. */
@NullMarked
package org.nonos.mesh.ctl.publish;

import org.jspecify.annotations.NullMarked;
