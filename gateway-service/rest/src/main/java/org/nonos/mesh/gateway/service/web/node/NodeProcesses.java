package org.nonos.mesh.gateway.service.web.node;

import java.util.List;
import java.util.function.Function;
import org.nonos.mesh.protocol.layer.Layer;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Puts a question to each process of the node once, whether it has one or six. */
final class NodeProcesses {

    private NodeProcesses() {}

    /** Returns the answers in the order of the layers. The gateway's answer says which other layers share its process. */
    static <T> Mono<List<T>> askEach(Function<Layer, Mono<T>> ask, Function<T, List<String>> layersOf) {
        return ask.apply(Layer.GATEWAY)
                .flatMapMany(own -> Flux.fromArray(Layer.values())
                        .filter(layer -> !layersOf.apply(own).contains(layer.id()))
                        .flatMapSequential(ask)
                        .startWith(List.of(own)))
                .collectList();
    }
}
