package org.nonos.mesh.admin.fee;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Supply and cost of all fares. */
public record MarketJson(
        int relays, List<FareJson> fares, @Nullable PriceJson price) {}
