package org.nonos.mesh.gateway.service.web.fee;

import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.fee.FareJson;
import org.nonos.mesh.admin.fee.MarketJson;
import org.nonos.mesh.admin.fee.PriceJson;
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

@ApiEndpoint(summary = "Returns, for each fare, which relays accept it and what a gigabyte over three nodes costs.")
final class ShowMarket {

    private static final int NODES = 3;

    private final LayerCalls layers;

    ShowMarket(LayerCalls layers) {
        this.layers = layers;
    }

    static FareJson toFare(FareView fare, @Nullable PriceJson price) {
        long units = Fares.CELLS_IN_GIGABYTE * NODES * Fares.units(fare.getFare());
        return new FareJson(
                fare.getFare(),
                fare.getRelays(),
                fare.getWeightShare(),
                fare.getMedianBytesPerSecond(),
                fare.getBusyRelays(),
                fare.getObstacle(),
                units,
                price == null ? null : PriceMapper.coinsFor(price, units));
    }

    static MarketJson toMarket(MarketView market, @Nullable PriceJson price) {
        return new MarketJson(
                market.getRelays(),
                market.getFaresList().stream().map(fare -> toFare(fare, price)).toList(),
                price);
    }

    @GetMapping("/market")
    Mono<MarketJson> market() {
        return Mono.zip(
                layers.routing(RoutingGrpc.RoutingStub::market, Empty.getDefaultInstance()),
                layers.fees(FeesGrpc.FeesStub::statement, Empty.getDefaultInstance(), LayerCalls.PATIENT),
                (market, statement) -> toMarket(market, PriceMapper.of(statement)));
    }
}
