package org.nonos.mesh.proof.formats;

import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.proof.attached.Curve;

/** The points A, B and C of a proof, in the canonical encoding of their curve. */
record ProofPoints(Curve curve, PublicBytes bytes) {}
