/** The state layer's local API, and its streaming calls. */
@NullMarked
package org.nonos.mesh.state.service.rpc;

import org.jspecify.annotations.NullMarked;
