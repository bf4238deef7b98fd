package org.nonos.mesh.admin.ceremony;

import java.util.List;

/**
 * The known ceremonies and circuits.
 *
 * @param circuits the names that this node knows
 */
public record CeremoniesJson(List<CeremonyJson> items, List<String> circuits) {}
