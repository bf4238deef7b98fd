package org.nonos.mesh.admin.trust;

import org.jspecify.annotations.Nullable;

/**
 * Says why the host reports a node.
 *
 * @param reason is one line of at most 200 bytes, and never leaves the node
 */
public record NewPeerReportJson(@Nullable String reason) {}
