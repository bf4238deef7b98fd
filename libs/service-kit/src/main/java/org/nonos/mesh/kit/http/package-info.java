/** Decides which host names the node's HTTP ports answer to, so that no web page can read them by DNS rebinding. */
@NullMarked
package org.nonos.mesh.kit.http;

import org.jspecify.annotations.NullMarked;
