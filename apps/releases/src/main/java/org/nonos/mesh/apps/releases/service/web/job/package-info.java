/** What the watches and follows of this machine report. */
@NullMarked
package org.nonos.mesh.apps.releases.service.web.job;

import org.jspecify.annotations.NullMarked;
