package org.nonos.mesh.gateway.service.web;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.web.bind.annotation.RestController;

/**
 * One endpoint of the admin API, found by itself: a class with one method that has a mapping, relative to {@value #ROOT},
 * and with the types that only it takes and gives. A test compares it with docs/reference/openapi.yaml.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@RestController
public @interface ApiEndpoint {

    /** What every path of the admin API begins with. */
    String ROOT = "/api/v1";

    /** The gateway's own endpoints are in this package and below it. */
    String GATEWAY_PACKAGE = "org.nonos.mesh.gateway.service.web";

    /** The endpoints of applications are below this package. */
    String APPLICATIONS_PACKAGE = "org.nonos.mesh.apps";

    /** Says what the endpoint does or returns. OpenAPI shows the first sentence as the summary, and the rest as the description. */
    String summary();

    /** Whether a GET shows secrets, so that the read-only token is refused. */
    boolean adminOnly() default false;

    /** If the body is a multipart form, this record has its fields. A component that is not a string stands for a file. */
    Class<? extends Record> form() default Record.class;
}
