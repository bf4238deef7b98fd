package org.nonos.mesh.gateway.service.web;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.springframework.core.MethodParameter;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.method.HandlerMethod;

/**
 * What an endpoint takes, as its method's signature says.
 *
 * @param parameters of the query, by name
 * @param lists those of them that may be given several times
 */
record EndpointSignature(List<String> parameters, List<String> lists, boolean readsBody) {

    static EndpointSignature of(HandlerMethod method) {
        MethodParameter[] all = method.getMethodParameters();
        List<String> named = Arrays.stream(all)
                .filter(each -> each.hasParameterAnnotation(RequestParam.class))
                .map(EndpointSignature::name)
                .toList();
        boolean readsBody = Arrays.stream(all)
                .anyMatch(each -> each.hasParameterAnnotation(RequestBody.class)
                        || each.getParameterType().equals(ServerHttpRequest.class));
        List<String> lists = Arrays.stream(all)
                .filter(each -> each.hasParameterAnnotation(RequestParam.class)
                        && each.getParameterType().equals(List.class))
                .map(EndpointSignature::name)
                .toList();
        return new EndpointSignature(named, lists, readsBody);
    }

    private static String name(MethodParameter parameter) {
        RequestParam annotation = Objects.requireNonNull(parameter.getParameterAnnotation(RequestParam.class));
        return annotation.name().isEmpty() ? parameter.getParameter().getName() : annotation.name();
    }

    void check(MultiValueMap<String, String> query) {
        for (Map.Entry<String, List<String>> given : query.entrySet()) {
            String name = given.getKey();
            if (!parameters.contains(name) && !name.equals(PageLogin.KEY_PARAMETER)) {
                throw Names.unknown("parameter", name, parameters);
            }
            if (given.getValue().size() > 1 && !lists.contains(name)) {
                throw CallFailure.badRequest(ErrorCodes.BAD_REQUEST, name + " is given more than once.");
            }
            String value = given.getValue().getFirst();
            if (value == null) {
                throw CallFailure.badRequest(ErrorCodes.BAD_REQUEST, name + " needs a value: " + name + "=…");
            }
            if (value.indexOf('\uFFFD') >= 0) {
                throw CallFailure.badRequest(
                        ErrorCodes.BAD_REQUEST,
                        name + " is not UTF-8. It may be in a Windows code page; encode it as UTF-8.");
            }
        }
    }
}
