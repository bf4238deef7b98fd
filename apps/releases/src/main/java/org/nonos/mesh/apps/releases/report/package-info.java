/**
 * Carries reports from followers to whoever else has the zone's link. {@code ReportSender} seals a follower's report, and a {@code
 * ReportRound} brings it to the zone's directories and mirrors, which keep it in their {@code ReportStore}. {@code ReportReader} merges
 * what those nodes have into {@code KnownReports}, and {@code RolloutSummary} compares that with the label. The rules are in
 * docs/spec/reports.md.
 */
@NullMarked
package org.nonos.mesh.apps.releases.report;

import org.jspecify.annotations.NullMarked;
