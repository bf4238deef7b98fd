/** Connects the table of members to the links, the log, the findings and the metrics. */
@NullMarked
package org.nonos.mesh.gateway.service.member;

import org.jspecify.annotations.NullMarked;
