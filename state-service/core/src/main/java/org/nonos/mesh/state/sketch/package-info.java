/**
 * Rateless sketches of sets, by which two nodes find what one has and the other lacks at a cost that follows from how much
 * differs: Yang, Gilad, Alizadeh, "Practical Rateless Set Reconciliation", SIGCOMM 2024 (arXiv 2402.02668).
 */
@NullMarked
package org.nonos.mesh.state.sketch;

import org.jspecify.annotations.NullMarked;
