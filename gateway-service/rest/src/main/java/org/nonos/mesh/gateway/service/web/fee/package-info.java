/** What the node earns, spends and owes; the market; bills. */
@NullMarked
package org.nonos.mesh.gateway.service.web.fee;

import org.jspecify.annotations.NullMarked;
