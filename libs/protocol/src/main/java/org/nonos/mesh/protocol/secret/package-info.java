/** Recognises a node's secrets in content that is about to be published. A guard against accidents, not against intent. */
@NullMarked
package org.nonos.mesh.protocol.secret;

import org.jspecify.annotations.NullMarked;
