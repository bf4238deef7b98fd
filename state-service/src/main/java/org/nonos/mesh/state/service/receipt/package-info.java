/** Makes and verifies receipts with the proof library, and records the slots used. */
@NullMarked
package org.nonos.mesh.state.service.receipt;

import org.jspecify.annotations.NullMarked;
