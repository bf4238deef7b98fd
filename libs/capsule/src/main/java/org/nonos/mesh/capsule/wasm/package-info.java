/** The profile of WebAssembly that capsules keep to, and the rewriter that makes a module deterministic. */
@NullMarked
package org.nonos.mesh.capsule.wasm;

import org.jspecify.annotations.NullMarked;
