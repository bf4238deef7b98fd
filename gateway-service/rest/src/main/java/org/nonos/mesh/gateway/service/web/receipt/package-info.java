/** Receipts: those that are here, one that this node makes, and bytes from elsewhere. */
@NullMarked
package org.nonos.mesh.gateway.service.web.receipt;

import org.jspecify.annotations.NullMarked;
