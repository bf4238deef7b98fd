package org.nonos.mesh.admin.fee;

import org.jspecify.annotations.Nullable;

/**
 * Supply and cost of one fare (priority class).
 *
 * @param relays that give priority at this fare
 * @param weightShare theirs in the choice of paths, 0 to 1
 * @param medianBytesPerSecond 0: unknown
 * @param busyRelays that ask more
 * @param obstacle empty, or why a circuit at this fare would be free traffic
 * @param gigabyteUnits over three nodes
 * @param gigabyteAmount those at this node's price, rounded up; null without one
 */
public record FareJson(
        int fare,
        int relays,
        double weightShare,
        long medianBytesPerSecond,
        int busyRelays,
        String obstacle,
        long gigabyteUnits,
        @Nullable Long gigabyteAmount) {}
