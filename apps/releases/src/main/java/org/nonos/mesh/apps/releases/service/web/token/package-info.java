/** These endpoints create, list and revoke the tokens with which CI jobs publish. */
@NullMarked
package org.nonos.mesh.apps.releases.service.web.token;

import org.jspecify.annotations.NullMarked;
