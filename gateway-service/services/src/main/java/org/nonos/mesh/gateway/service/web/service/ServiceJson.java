package org.nonos.mesh.gateway.service.web.service;

import java.util.List;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.expose.ExposeHandler;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * A service that this node exposes.
 *
 * @param keepers deprecated name of {@code directories}
 */
record ServiceJson(
        String id,
        String address,
        boolean atNode,
        int port,
        int targetPort,
        List<String> clients,
        String state,
        int introductionPoints,
        int directories,
        int keepers) {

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
                view.directories());
    }

    private static String state(ExposeHandler.View view) {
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
                throw code.equals("no-such-service")
                        ? CallFailure.notFound(code, sentence)
                        : CallFailure.badRequest(code, sentence);
        };
    }
}
