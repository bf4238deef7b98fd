package org.nonos.mesh.admin.event;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Request to send an operator event.
 *
 * @param type notice by default
 * @param attributes string keys and values
 */
public record NewOperatorEventJson(
        @Nullable String type,
        @Nullable String text,
        @Nullable Map<String, @Nullable String> attributes) {}
