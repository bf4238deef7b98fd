/**
 * The health of the whole node. {@code HealthService} asks every layer for its status and returns a {@code HealthReport}, from which
 * {@code /status}, {@code /healthz} and the metrics are made. Nothing is measured while nobody asks.
 */
@NullMarked
package org.nonos.mesh.gateway.service.web.health;

import org.jspecify.annotations.NullMarked;
