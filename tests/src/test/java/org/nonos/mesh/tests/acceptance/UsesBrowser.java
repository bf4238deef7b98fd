package org.nonos.mesh.tests.acceptance;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a test class that starts a {@link Browser}, and so never runs beside containers. Docker adds and removes network
 * interfaces, and at each change Chromium fails its pending requests with ERR_NETWORK_CHANGED, even those to loopback.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@interface UsesBrowser {}
