package org.nonos.mesh.gateway.service.web.ceremony;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Function;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.ceremony.CeremonyJson;
import org.nonos.mesh.admin.ceremony.JoinJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.ceremony.CeremonyGrpc;
import org.nonos.mesh.local.ceremony.JoinCeremonyRequest;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import reactor.core.publisher.Mono;

@ApiEndpoint(summary = "Makes this node verify the ceremony, and contribute in its turn unless `contribute` is false.")
final class JoinCeremony {

    private static final int MAX_ENTROPY_CHARS = 1_024;

    private static final Function<Throwable, Throwable> UNKNOWN =
            CallFailure.unknown(ErrorCodes.NO_SUCH_CEREMONY, ShowCeremony.NOT_KNOWN);

    private final LayerCalls layers;

    JoinCeremony(LayerCalls layers) {
        this.layers = layers;
    }

    @PostMapping("/ceremony/{id}/join")
    Mono<CeremonyJson> join(@PathVariable String id, @RequestBody JoinJson asked) {
        String entropy = Objects.requireNonNullElse(asked.entropy(), "");
        if (entropy.length() > MAX_ENTROPY_CHARS) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_ENTROPY, "entropy may have at most " + MAX_ENTROPY_CHARS + " characters.");
        }
        JoinCeremonyRequest request = JoinCeremonyRequest.newBuilder()
                .setCeremonyId(Params.id(id, "ceremony"))
                .setContribute(Objects.requireNonNullElse(asked.contribute(), true))
                .setEntropy(ByteString.copyFrom(entropy, StandardCharsets.UTF_8))
                .build();
        return layers.ceremony(CeremonyGrpc.CeremonyStub::joinCeremony, request, LayerCalls.LONG)
                .onErrorMap(UNKNOWN)
                .map(CeremonyMapper::of);
    }
}
