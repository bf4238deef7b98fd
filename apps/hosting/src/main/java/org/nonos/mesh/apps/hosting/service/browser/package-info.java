/** Shows zones, capsules and services to this machine's browsers, each in an origin of its own; docs/spec/sites.md has the rules. */
@NullMarked
package org.nonos.mesh.apps.hosting.service.browser;

import org.jspecify.annotations.NullMarked;
