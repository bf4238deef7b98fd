/** What all roles in the zone protocol (docs/spec/mirrors.md) share. */
@NullMarked
package org.nonos.mesh.apps.sharing.zone;

import org.jspecify.annotations.NullMarked;
