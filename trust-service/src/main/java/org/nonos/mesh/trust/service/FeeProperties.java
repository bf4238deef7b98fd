package org.nonos.mesh.trust.service;

import org.nonos.mesh.trust.fee.FeeSettings;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The keys {@code mesh.trust.fees.*}.
 *
 * @param enabled whether the node takes and pays fares
 * @param spend whether ordinary circuits pay from what it has earned
 * @param lowestFare from which it gives precedence, 1 to 3; 0: it finds that by itself
 */
public record FeeProperties(
        @DefaultValue("true") boolean enabled,
        @DefaultValue("true") boolean spend,
        @DefaultValue("0") int lowestFare) {

    FeeSettings toSettings(SettlementProperties settlement) {
        return new FeeSettings(enabled, spend, lowestFare, true, settlement.toSettings());
    }
}
