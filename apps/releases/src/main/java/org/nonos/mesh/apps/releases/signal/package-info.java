/**
 * Sends and receives the signals of docs/spec/label-signals.md. On the owner's node, {@code MoveAnnouncer} signals each change of a label,
 * and {@code CandidateService} signals a release that waits for a copy. {@code SignalSender} brings both into gossip. On every node,
 * {@code SignalInbox} keeps what gossip delivers, for the node's own follows and for {@code FolderSignals}.
 */
@NullMarked
package org.nonos.mesh.apps.releases.signal;

import org.jspecify.annotations.NullMarked;
