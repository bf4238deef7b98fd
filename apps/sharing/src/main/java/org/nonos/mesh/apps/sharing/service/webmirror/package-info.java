/** Serves the browser's reader and ciphertext to the public, behind a proxy; docs/spec/web.md has the rules. */
@NullMarked
package org.nonos.mesh.apps.sharing.service.webmirror;

import org.jspecify.annotations.NullMarked;
