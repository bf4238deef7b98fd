/** Earnings, accounts, bills and the market for priority. */
@NullMarked
package org.nonos.mesh.admin.fee;

import org.jspecify.annotations.NullMarked;
