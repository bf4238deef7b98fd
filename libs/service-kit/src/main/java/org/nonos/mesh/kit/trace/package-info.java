/**
 * Follows an admin request through the services of one node.
 *
 * <p>A {@code TraceContext} travels with the request from thread to thread, and in a header of each local gRPC call. The
 * request and each of its calls is an {@code Operation}, which {@code Tracing} reports to Micrometer Observation. One handler
 * records latencies. If export is on, a second one turns operations into OpenTelemetry spans.
 */
@NullMarked
package org.nonos.mesh.kit.trace;

import org.jspecify.annotations.NullMarked;
