/** A CI job publishes with a token that is limited to one label. These types create, list and revoke such tokens. */
@NullMarked
package org.nonos.mesh.admin.token;

import org.jspecify.annotations.NullMarked;
