/** This package holds the keys of a closed mesh and the formats that use them. docs/spec/realm-keys.md specifies both. */
@NullMarked
package org.nonos.mesh.protocol.realm;

import org.jspecify.annotations.NullMarked;
