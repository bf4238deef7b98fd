package org.nonos.mesh.gateway.service.web;

import org.springframework.boot.webflux.autoconfigure.WebFluxRegistrations;
import org.springframework.http.codec.ServerCodecConfigurer;
import org.springframework.validation.Validator;
import org.springframework.web.method.HandlerTypePredicate;
import org.springframework.web.reactive.config.PathMatchConfigurer;
import org.springframework.web.reactive.config.WebFluxConfigurer;
import org.springframework.web.reactive.result.method.annotation.RequestMappingHandlerAdapter;

/** How requests to the admin API are read, for all endpoints alike. */
public final class AdminRequests implements WebFluxConfigurer, WebFluxRegistrations {

    @Override
    public void configureHttpMessageCodecs(ServerCodecConfigurer codecs) {
        codecs.customCodecs().register(new JsonBodies());
    }

    @Override
    public void configurePathMatching(PathMatchConfigurer paths) {
        paths.addPathPrefix(ApiEndpoint.ROOT, HandlerTypePredicate.forAnnotation(ApiEndpoint.class));
    }

    /** Endpoints check what they take themselves; without this one, Spring starts Hibernate's. */
    @Override
    public Validator getValidator() {
        return Validator.forInstanceOf(Object.class, (_, _) -> {});
    }

    @Override
    public RequestMappingHandlerAdapter getRequestMappingHandlerAdapter() {
        return new EndpointCalls();
    }
}
