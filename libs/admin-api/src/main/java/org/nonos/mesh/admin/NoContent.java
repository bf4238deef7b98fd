package org.nonos.mesh.admin;

/** The answer of a call that only succeeds or fails. */
public record NoContent() {}
