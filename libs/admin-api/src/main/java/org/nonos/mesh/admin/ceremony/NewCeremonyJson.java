package org.nonos.mesh.admin.ceremony;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Request to start a ceremony.
 *
 * @param cyclesPerTurn 30 by default
 */
public record NewCeremonyJson(
        @Nullable String circuit,
        @Nullable List<@Nullable String> participants,
        @Nullable Integer cyclesPerTurn) {}
