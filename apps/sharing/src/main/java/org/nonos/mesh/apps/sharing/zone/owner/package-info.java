/**
 * The owner writes versions of its zones, places them on mirrors, renews their heads, and serves what no mirror has.
 *
 * <p>A share begins in {@code ZoneOwner}, which looks the zone up, has {@code VersionWriter} encrypt the files into packs, and has
 * {@code HeadWriter} sign the next head. Everything that the share will change is then stored as one {@code StagedShare}, apart from
 * the zone. Until its commit point, a cancellation through {@code ShareAttempt} only has to delete that row.
 *
 * <p>{@code OwnerUpkeep} starts a visit after each change, and about hourly. The state machine {@code OwnerCore} decides the visit,
 * with {@code Placement}, {@code AuditRound}, {@code SpotCheck}, {@code Announcement} and {@code VisitTiming} as its parts.
 * {@code OwnerVisit} carries out its effects, and commits a staged share just before it sends the chunk that would let a mirror
 * complete the version. The visit ends with a {@code ZoneStatus} and its {@code OwnerWarning}s, which {@code StatusTable} shows.
 *
 * <p>{@code OwnerStore} keeps each {@code OwnedZone} with its keys, packs and history. A zone's {@code PossibleHolders} are the
 * mirrors that must confirm a withdrawal or a fresh share. {@code TicketTable} knows the invited mirrors, {@code KeyDeposits} leaves
 * keys with them, and {@code ZoneRecovery} gets zones back from there.
 */
@NullMarked
package org.nonos.mesh.apps.sharing.zone.owner;

import org.jspecify.annotations.NullMarked;
