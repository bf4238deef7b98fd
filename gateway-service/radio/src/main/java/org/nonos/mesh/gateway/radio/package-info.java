/** A station: what it says on its ports and when, within the law's airtime, and what it makes of what it hears. */
@NullMarked
package org.nonos.mesh.gateway.radio;

import org.jspecify.annotations.NullMarked;
