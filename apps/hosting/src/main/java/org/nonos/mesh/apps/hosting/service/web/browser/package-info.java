/** The endpoint that opens a site in a browser. */
@NullMarked
package org.nonos.mesh.apps.hosting.service.web.browser;

import org.jspecify.annotations.NullMarked;
