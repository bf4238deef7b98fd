/**
 * Lets a threshold of maintainers approve a release without showing which of them did. {@code docs/spec/approvals.md} has the rules.
 *
 * <p>A {@link Policy} lists the public halves of {@link ApproverKey}s, and a {@link PolicyChain} records how its members have changed. An
 * {@link ApprovalRequest} asks them to sign a {@link ReleaseStatement}. The publisher merges their {@link Approvals}, and publishes them
 * as a {@link Companion}. A follower's {@link ApprovalGate} verifies that capsule, remembers it, and decides which release may run.
 *
 * <p>This library does no IO, and has no clock or randomness of its own.
 */
@NullMarked
package org.nonos.mesh.approval;

import org.jspecify.annotations.NullMarked;
