/** What the layers of a node tell each other about fares. See docs/spec/fees.md. */
@NullMarked
package org.nonos.mesh.protocol.fee;

import org.jspecify.annotations.NullMarked;
