package org.nonos.mesh.gateway.service.web.capsule;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.proof.ProofPolicy;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.state.CapsulesRequest;
import org.nonos.mesh.local.state.CapsulesResponse;
import org.nonos.mesh.local.state.StateGrpc;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Lists the capsules that this node knows, without patches. The list can be filtered and ordered.")
final class ListCapsules {

    private static final String BY_ID = "id";
    private static final String NEWEST = "newest";
    private static final Pattern TIME_CURSOR = Pattern.compile("[0-9a-f]{80}");

    private final LayerCalls layers;
    private final ProofPolicy proofs;

    ListCapsules(LayerCalls layers, ProofPolicy proofs) {
        this.proofs = proofs;
        this.layers = layers;
    }

    @GetMapping("/capsules")
    Mono<Page<CapsuleJson>> list(
            @RequestParam(defaultValue = "50") int limit,
            @RequestParam(defaultValue = "") String cursor,
            @RequestParam(required = false) @Nullable String publisher,
            @RequestParam(required = false) @Nullable String name,
            @RequestParam(defaultValue = "false") boolean held,
            @RequestParam(defaultValue = "") String order) {
        // An empty filter is probably a variable that was not set, and must not match everybody's capsules.
        if (name != null && name.isEmpty()) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_NAME, "name is empty. Leave it out to list capsules of every name.");
        }
        boolean newestFirst = isNewestFirst(Params.word(order), publisher != null || name != null);
        CapsulesRequest request = CapsulesRequest.newBuilder()
                .setLimit(Params.limit(limit))
                .setCursor(
                        newestFirst
                                ? Params.cursor(
                                        cursor,
                                        text -> Optional.of(Params.word(text)).filter(TIME_CURSOR.asMatchPredicate()))
                                : Params.idCursor(cursor))
                .setNewestFirst(newestFirst)
                .setPublisher(
                        publisher == null
                                ? ByteString.EMPTY
                                : ByteString.copyFrom(Params.node(publisher).toArray()))
                .setName(Objects.requireNonNullElse(name, ""))
                .setHeldOnly(held)
                .build();
        return layers.state(StateGrpc.StateStub::capsules, request, LayerCalls.PATIENT)
                .map(answer -> page(answer, proofs));
    }

    private static boolean isNewestFirst(String order, boolean isFiltered) {
        if (!List.of("", BY_ID, NEWEST).contains(order)) {
            throw CallFailure.badRequest(ErrorCodes.BAD_REQUEST, "order must be id or newest.");
        }
        if (isFiltered && order.equals(BY_ID)) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST,
                    "The capsules of a publisher or a name are listed newest first. Leave out order=id.");
        }
        return isFiltered || order.equals(NEWEST);
    }

    static Page<CapsuleJson> page(CapsulesResponse answer, ProofPolicy proofs) {
        return new Page<>(
                answer.getCapsulesList().stream()
                        .map(capsule -> CapsuleMapper.of(capsule, proofs))
                        .toList(),
                answer.getNextCursor().isEmpty() ? null : answer.getNextCursor(),
                answer.getTotal());
    }
}
