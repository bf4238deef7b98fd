/** The formats of followers' reports, and their encryption. The rules are in docs/spec/reports.md. */
@NullMarked
package org.nonos.mesh.rollout.report;

import org.jspecify.annotations.NullMarked;
