/**
 * Reads the files that provers write, and recognises each format by its content. {@code ProofSource} is the entry. It
 * passes a circuit's three files to {@code CircuitFiles} and a zkVM's proof to {@code ZkvmFile}, and those choose the
 * reader for the format. Every refusal is a message for the user.
 */
@NullMarked
package org.nonos.mesh.proof.formats;

import org.jspecify.annotations.NullMarked;
