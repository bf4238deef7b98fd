package org.nonos.mesh.capsule.wasm;

/**
 * A module that is ready for an engine.
 *
 * @param codeBytes of its functions before the rewriting
 * @param usesSimd whether it has a 128-bit type or instruction
 */
public record RewrittenModule(byte[] bytes, int codeBytes, boolean usesSimd) {}
