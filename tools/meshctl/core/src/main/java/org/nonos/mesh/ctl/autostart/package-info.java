/** Running the node from login, under the operating system's service manager. */
@NullMarked
package org.nonos.mesh.ctl.autostart;

import org.jspecify.annotations.NullMarked;
