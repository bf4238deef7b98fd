/**
 * The publisher's services, which endpoints call. {@code ReleaseService} makes every change of a label, {@code ReportService} tells
 * how a rollout stands, and {@code RolloutOutcomes} writes what the servers have reported into the label's history.
 */
@NullMarked
package org.nonos.mesh.apps.releases.node;

import org.jspecify.annotations.NullMarked;
