package org.nonos.mesh.gateway.service.web.capsule;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.proof.RequirementGuard;
import org.nonos.mesh.gateway.service.proof.RequirementGuard.Lookup;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.shared.FareChoice;
import org.nonos.mesh.local.state.FetchProfile;
import org.nonos.mesh.local.state.FetchRequest;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.protocol.fee.Fares;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Starts a fetch, or returns the one that is running. The status is 409 `conflict` if the node"
                + " already has the capsule. `legs`, `profile` and `fare` apply only to a new fetch.")
final class FetchCapsule {

    private static final int MAX_LEGS = 4;

    private final LayerCalls layers;
    private final RequirementGuard guard;

    FetchCapsule(LayerCalls layers, RequirementGuard guard) {
        this.guard = guard;
        this.layers = layers;
    }

    @PostMapping("/capsules/{id}/fetch")
    @ResponseStatus(HttpStatus.ACCEPTED)
    Mono<TransferJson> fetch(
            @PathVariable String id,
            @RequestParam(defaultValue = "0") int legs,
            @RequestParam(defaultValue = "frugal") String profile,
            @RequestParam(defaultValue = "false") boolean unlisted,
            @RequestParam(defaultValue = "false") boolean postpone,
            @RequestParam(defaultValue = "false") boolean direct,
            @RequestParam(required = false) @Nullable String base,
            @RequestParam(required = false) @Nullable Integer fare,
            @RequestParam(required = false) @Nullable Long atMost,
            @RequestParam(required = false) @Nullable List<String> require) {
        if (legs < 0 || legs > MAX_LEGS) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_LEGS,
                    "legs must be 1 to " + MAX_LEGS + ", or 0 for the number that the capsule was encoded for.");
        }
        if (!profile.equals("frugal") && !profile.equals("fast")) {
            throw CallFailure.badRequest(ErrorCodes.BAD_PROFILE, "profile must be frugal or fast.");
        }
        if (postpone && !unlisted) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST, "postpone applies only to an unlisted fetch; add unlisted=true.");
        }
        if (direct && unlisted) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST,
                    "direct shows this node to the capsule's sources, so the fetch cannot be unlisted. Leave out one of the two.");
        }
        FetchRequest.Builder request = FetchRequest.newBuilder()
                .setCapsuleId(Params.id(id, "capsule"))
                .setLegs(legs)
                .setUnlisted(unlisted)
                .setDirect(direct)
                .setForFollow(postpone)
                .setProfile(profile.equals("fast") ? FetchProfile.FAST : FetchProfile.FRUGAL);
        if (base != null) {
            request.setBase(Params.id(base, "base"));
        }
        if (fare != null || atMost != null) {
            request.setFare(choice(fare, atMost));
        }
        return guard.check(id, require, unlisted ? Lookup.UNLISTED : Lookup.ANNOUNCED)
                .then(layers.state(StateGrpc.StateStub::fetch, request.build(), LayerCalls.LONG))
                .onErrorMap(CallFailure.UNKNOWN_CAPSULE)
                .map(TransferMapper::of);
    }

    private static FareChoice choice(@Nullable Integer fare, @Nullable Long atMost) {
        FareChoice.Builder choice = FareChoice.newBuilder();
        if (fare != null) {
            if (fare < 0 || fare > Fares.HIGHEST) {
                throw CallFailure.badRequest(ErrorCodes.BAD_FARE, "fare must be 0 to " + Fares.HIGHEST + ".");
            }
            choice.setFare(fare);
        }
        if (atMost != null) {
            if (atMost < 0) {
                throw CallFailure.badRequest(ErrorCodes.BAD_AT_MOST, "atMost must be a number of units, 0 or more.");
            }
            choice.setAtMostUnits(atMost);
        }
        return choice.build();
    }
}
