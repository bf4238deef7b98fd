/** What the watches and follows of this machine report. */
@NullMarked
package org.nonos.mesh.gateway.service.web.zone.job;

import org.jspecify.annotations.NullMarked;
