/**
 * Decides which release a follower runs. The gateway uses this package for every label, and {@code mesh follow} uses it for shared folders.
 *
 * <p>{@link org.nonos.mesh.rollout.RolloutCore} is a state machine without locks or IO. Each lookup of the label puts the named
 * capsule into the {@link org.nonos.mesh.rollout.Backlog}, where it waits for its delay. The core then asks for one piece of
 * {@link org.nonos.mesh.rollout.Work} at a time:
 *
 * <pre>
 *   the running release:   Judge ─────────────────────────────────▶ Activate
 *   a release that is due: Inspect ─▶ Prepare ─▶ LookUp ─▶ Switch ─▶ Activate
 * </pre>
 *
 * <p>{@link org.nonos.mesh.rollout.RolloutDriver} has a {@link org.nonos.mesh.rollout.RolloutHost} do that work, and gives
 * the results back to the core. The stored state never says that a release is approved. Every new core has the running release judged
 * again, so a changed requirement or a revoked proof takes effect at the next start.
 */
@NullMarked
package org.nonos.mesh.rollout;

import org.jspecify.annotations.NullMarked;
