/** Talking to other nodes about zones: framing, lookups, fetches and uploads. */
@NullMarked
package org.nonos.mesh.gateway.zone.remote;

import org.jspecify.annotations.NullMarked;
