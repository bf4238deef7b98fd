/**
 * Serves a capsule to a crowd. {@code Swarms} keeps one {@code Crowd} for each capsule that is in demand. A busy holder
 * uses {@code SentGenerations} to send each generation about once, and refers fetches to the nodes in its {@code
 * MemberTable}. Those nodes serve from a {@code PartialCopy}. The fetching side is {@code SwarmFetch} in the package
 * {@code fetch}, and {@code docs/spec/swarm.md} has the rules.
 */
@NullMarked
package org.nonos.mesh.state.swarm;

import org.jspecify.annotations.NullMarked;
