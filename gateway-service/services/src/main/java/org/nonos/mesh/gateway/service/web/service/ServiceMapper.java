package org.nonos.mesh.gateway.service.web.service;

import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.expose.ServiceJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.expose.ExposeHandler;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/** Builds {@link ServiceJson}. */
final class ServiceMapper {

    private ServiceMapper() {}

    static ServiceJson of(ExposeHandler.View view) {
        return new ServiceJson(
                view.service().id(),
                view.address(),
                view.service().atNode(),
                view.service().port(),
                view.service().targetPort(),
                view.service().clients().stream().map(Bytes32::hex).toList(),
                state(view),
                view.introductionPoints(),
                view.directories(),
                view.service().targetHost(),
                view.postQuantumAddress());
    }

    private static String state(ExposeHandler.View view) {
        if (view.suspended()) {
            return "suspended";
        }
        if (view.service().atNode()) {
            return "public";
        }
        return view.introductionPoints() > 0 && view.directories() > 0 ? "reachable" : "starting";
    }

    /** What came of a change, or why there was none. */
    static ServiceJson after(Decoded<ExposeHandler.View> change) {
        return switch (change) {
            case Decoded.Ok<ExposeHandler.View>(ExposeHandler.View view) -> of(view);
            case Decoded.Refused<ExposeHandler.View>(String code, String sentence) ->
                throw code.equals(ErrorCodes.NO_SUCH_SERVICE)
                        ? CallFailure.notFound(code, sentence)
                        : CallFailure.badRequest(code, sentence);
        };
    }
}
