package org.nonos.mesh.gateway.service.web.fee;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.fees.FeesGrpc;
import org.nonos.mesh.local.routing.FareView;
import org.nonos.mesh.local.routing.MarketView;
import org.nonos.mesh.local.routing.RoutingGrpc;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.protocol.fee.Fares;
import org.springframework.web.bind.annotation.GetMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "for each fare, which relays take it and what a gigabyte over three nodes costs")
final class ShowMarket {

    private final LayerCalls layers;

    ShowMarket(LayerCalls layers) {
        this.layers = layers;
    }

    record FareJson(
            int fare,
            int relays,
            double weightShare,
            long medianBytesPerSecond,
            int busyRelays,
            String obstacle,
            long gigabyteUnits,
            @Nullable Long gigabyteAmount) {

        private static final int NODES = 3;

        static FareJson of(FareView fare, @Nullable PriceJson price) {
            long units = Fares.CELLS_IN_GIGABYTE * NODES * Fares.units(fare.getFare());
            return new FareJson(
                    fare.getFare(),
                    fare.getRelays(),
                    fare.getWeightShare(),
                    fare.getMedianBytesPerSecond(),
                    fare.getBusyRelays(),
                    fare.getObstacle(),
                    units,
                    price == null ? null : price.coinsFor(units));
        }
    }

    record MarketJson(
            int relays, List<FareJson> fares, @Nullable PriceJson price) {
        static MarketJson of(MarketView market, @Nullable PriceJson price) {
            return new MarketJson(
                    market.getRelays(),
                    market.getFaresList().stream()
                            .map(fare -> FareJson.of(fare, price))
                            .toList(),
                    price);
        }
    }

    @GetMapping("/market")
    Mono<MarketJson> market() {
        return Mono.zip(
                layers.routing(RoutingGrpc.RoutingStub::market, Empty.getDefaultInstance()),
                layers.fees(FeesGrpc.FeesStub::statement, Empty.getDefaultInstance(), LayerCalls.PATIENT),
                (market, statement) -> MarketJson.of(market, PriceJson.of(statement)));
    }
}
