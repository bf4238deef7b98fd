/** Wires the publisher's services, and connects them to the capsules of the state layer. */
@NullMarked
package org.nonos.mesh.apps.releases.service.label;

import org.jspecify.annotations.NullMarked;
